package io.slipway.universe.spark;

import io.slipway.universe.spark.application.SavedApplication;
import io.slipway.universe.spark.driver.Driver;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the service must not forget.
 *
 * @param version of the format
 * @param framework the id of the framework; null before the first subscription
 */
record SavedState(int version, @Nullable String framework, List<SavedApplication> applications, List<Driver> drivers) {
    static final int VERSION = 1;

    static final SavedState EMPTY = new SavedState(VERSION, null, List.of(), List.of());

    /** Copies the lists. */
    SavedState {
        applications = List.copyOf(applications);
        drivers = List.copyOf(drivers);
    }
}
