package io.slipway.pipeline.timeseries.http;

/** The kinds of requests. Each has places of its own, so that one cannot hold up the others. */
enum Kind {
    /** Points in the protocols of Prometheus, InfluxDB, OpenTelemetry and KairosDB. */
    WRITE,
    /** Exports, loads, deletions and changes of layouts, which take as long as they need. */
    BULK,
    /** Everything else. Only these can be stopped. */
    QUERY;

    static Kind of(String method, String path) {
        if (path.endsWith("/write") || path.endsWith("/datapoints") || path.endsWith("/v1/metrics")) {
            return WRITE;
        }
        boolean bulk = method.equals("DELETE")
                || path.endsWith("/delete")
                || path.endsWith("/export")
                || path.endsWith("/layout")
                || path.startsWith("/dead-letters")
                || path.startsWith("/api/v1/files");
        return bulk ? BULK : QUERY;
    }
}
