package io.slipway.pipeline.timeseries.model.rollups;

import java.io.Serializable;
import java.time.LocalDate;

/**
 * Points that are counted together.
 *
 * @param type value of the tag by which points are counted; empty for points without it
 * @param cell text of the {@link Cell}; empty for points without a location
 */
public record Group(LocalDate day, String type, String cell) implements Serializable {
    /** Spark sends equal groups to the same machine by this value, so it must not depend on the version of Java. */
    @Override
    public int hashCode() {
        return 31 * (31 * day.hashCode() + type.hashCode()) + cell.hashCode();
    }
}
