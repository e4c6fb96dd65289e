/** What the components of a process have in common. */
@NullMarked
package io.slipway.runtime.component;

import org.jspecify.annotations.NullMarked;
