package io.slipway.pipeline.timeseries;

import io.slipway.pipeline.timeseries.server.Server;

/** What the app query of an installed package 0.4.0 starts, until that is updated. */
public final class QueryProgram {
    private QueryProgram() {}

    public static void main(String[] arguments) {
        Server.run(Server.Role.QUERY, arguments);
    }
}
