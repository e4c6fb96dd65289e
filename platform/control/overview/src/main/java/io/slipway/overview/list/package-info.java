/** Filters, sorts and pages rows of any kind. */
@NullMarked
package io.slipway.overview.list;

import org.jspecify.annotations.NullMarked;
