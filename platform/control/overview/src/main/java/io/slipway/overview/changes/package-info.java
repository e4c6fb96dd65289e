/** Finds out which ids have changed, and reports them to browsers. */
@NullMarked
package io.slipway.overview.changes;

import org.jspecify.annotations.NullMarked;
