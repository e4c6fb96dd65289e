package io.slipway.pipeline.timeseries.ingest.files.mapping;

/** Which time is meant by one that occurs twice, because clocks were set back. */
enum RepeatedHour {
    /** The first one, in summer time. */
    EARLIER("earlier"),
    /** The second one, in standard time. */
    LATER("later"),
    /** The second one after the times of a series have gone back: for files in order of time. */
    IN_ORDER("in-order");

    private final String option;

    RepeatedHour(String option) {
        this.option = option;
    }

    /** The name in options. */
    String option() {
        return option;
    }
}
