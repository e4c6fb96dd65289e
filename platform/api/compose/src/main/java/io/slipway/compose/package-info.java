/** Translates a Compose application into a group. */
@NullMarked
package io.slipway.compose;

import org.jspecify.annotations.NullMarked;
