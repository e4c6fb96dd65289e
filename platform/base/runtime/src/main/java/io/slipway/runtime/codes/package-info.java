/** The stable codes beside Slipway's messages; {@code docs/reference/codes.md} lists them. Pure. */
@NullMarked
package io.slipway.runtime.codes;

import org.jspecify.annotations.NullMarked;
