/** What the history consists of: rows of points and marks, and how they are combined. */
@NullMarked
package io.slipway.history.series;

import org.jspecify.annotations.NullMarked;
