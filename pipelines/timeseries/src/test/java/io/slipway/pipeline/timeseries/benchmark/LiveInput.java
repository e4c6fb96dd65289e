package io.slipway.pipeline.timeseries.benchmark;

import java.io.IOException;
import java.util.Map;
import java.util.function.IntFunction;

/** A live source of points that sends the same to both sides, until it is closed. */
interface LiveInput extends AutoCloseable {

    /** What its rows are called. */
    String title();

    /** By their titles, the paths of queries that vary with a number and end at the present time. */
    Map<String, IntFunction<String>> queries();

    /** Fails unless both sides have what was sent. */
    void verify() throws IOException;

    @Override
    void close();
}
