/** Closes the parts of a process in order. */
@NullMarked
package io.slipway.runtime.lifecycle;

import org.jspecify.annotations.NullMarked;
