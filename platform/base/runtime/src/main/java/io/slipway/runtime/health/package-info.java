/** Health reports of the parts of a process. */
@NullMarked
package io.slipway.runtime.health;

import org.jspecify.annotations.NullMarked;
