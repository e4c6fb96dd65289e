package io.slipway.universe.spark.application;

/** How many executors of a size an application wants in all. */
public record Wanted(Profile profile, int count) {
    /** @throws IllegalArgumentException for a negative number */
    public Wanted {
        if (count < 0) {
            throw new IllegalArgumentException("count is " + count + ", expected 0 or more");
        }
    }
}
