/** Checks definitions by the masters' own readers, and serves the routes that read and compare them. */
@NullMarked
package io.slipway.validation;

import org.jspecify.annotations.NullMarked;
