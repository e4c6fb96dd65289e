/** Prometheus' query language and API, for which Grafana has a data source, and its remote read. */
@NullMarked
package io.slipway.pipeline.timeseries.query.promql;

import org.jspecify.annotations.NullMarked;
