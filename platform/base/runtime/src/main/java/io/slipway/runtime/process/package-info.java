/** Runs other programs and waits for them. */
@NullMarked
package io.slipway.runtime.process;

import org.jspecify.annotations.NullMarked;
