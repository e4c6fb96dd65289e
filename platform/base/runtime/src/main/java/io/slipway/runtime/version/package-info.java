/** Which version of Slipway runs. */
@NullMarked
package io.slipway.runtime.version;

import org.jspecify.annotations.NullMarked;
