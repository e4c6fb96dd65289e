package io.slipway.pipeline.timeseries;

import io.slipway.pipeline.timeseries.server.Server;

/** What the app schema of an installed package 0.4.0 starts, until that is updated. */
public final class SchemaProgram {
    private SchemaProgram() {}

    public static void main(String[] arguments) {
        Server.run(Server.Role.SCHEMA, arguments);
    }
}
