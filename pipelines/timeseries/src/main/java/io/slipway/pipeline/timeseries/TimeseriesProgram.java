package io.slipway.pipeline.timeseries;

import io.slipway.pipeline.timeseries.server.Server;

/** The pipeline: it stores what collectors, files and a topic of Kafka bring, and answers queries. */
public final class TimeseriesProgram {
    private TimeseriesProgram() {}

    public static void main(String[] arguments) {
        Server.run(Server.Role.TIMESERIES, arguments);
    }
}
