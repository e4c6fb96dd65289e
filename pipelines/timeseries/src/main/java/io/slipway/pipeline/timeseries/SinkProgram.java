package io.slipway.pipeline.timeseries;

import io.slipway.pipeline.timeseries.server.Server;

/** What the app sink of an installed package 0.4.0 starts, until that is updated. */
public final class SinkProgram {
    private SinkProgram() {}

    public static void main(String[] arguments) {
        Server.run(Server.Role.SINK, arguments);
    }
}
