/** Shared by all kinds of downloads: progress, cancellation, failures. */
@NullMarked
package io.slipway.artifacts.transfer;

import org.jspecify.annotations.NullMarked;
