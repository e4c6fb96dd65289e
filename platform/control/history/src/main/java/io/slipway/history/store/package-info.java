/** The files of the history, within their budget. */
@NullMarked
package io.slipway.history.store;

import org.jspecify.annotations.NullMarked;
