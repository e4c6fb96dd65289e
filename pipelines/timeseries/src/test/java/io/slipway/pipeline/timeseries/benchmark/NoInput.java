package io.slipway.pipeline.timeseries.benchmark;

import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/** Sends nothing, so that the benchmark shows what idle stores cost. */
record NoInput(List<Side> sides) implements LiveInput {
    @Override
    public String title() {
        return "no points";
    }

    @Override
    public Map<String, IntFunction<String>> queries() {
        return Map.of();
    }

    @Override
    public void verify() {
        sides.forEach(side -> Side.ok(side.get("/health")));
    }

    @Override
    public void close() {}
}
