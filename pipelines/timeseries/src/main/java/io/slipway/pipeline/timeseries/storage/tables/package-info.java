/** What the store keeps in its tables, whatever database has them. */
@NullMarked
package io.slipway.pipeline.timeseries.storage.tables;

import org.jspecify.annotations.NullMarked;
