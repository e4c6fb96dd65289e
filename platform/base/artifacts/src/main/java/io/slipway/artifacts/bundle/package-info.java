/** Bundles: packages with all their files in one archive, for clusters without internet access. */
@NullMarked
package io.slipway.artifacts.bundle;

import org.jspecify.annotations.NullMarked;
