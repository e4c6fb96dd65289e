/** Imported bundles: their files on each master, and the copies for the other masters. */
@NullMarked
package io.slipway.packages.bundle;

import org.jspecify.annotations.NullMarked;
