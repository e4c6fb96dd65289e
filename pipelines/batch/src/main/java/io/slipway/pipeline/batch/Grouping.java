package io.slipway.pipeline.batch;

import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.rollups.Cell;
import io.slipway.pipeline.timeseries.model.rollups.Group;
import java.io.Serializable;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * Decides which points are counted together. Pure.
 *
 * @param zone the time zone in which days begin
 * @param tag the tag by which points are counted
 * @param cellDegrees height and width of the cells
 */
record Grouping(ZoneId zone, String tag, BigDecimal cellDegrees) implements Serializable {
    /**
     * The group of a point.
     *
     * @param series the tags of its series
     * @param detail the text of its other tags
     */
    Group of(Tags series, String detail, long atMs) {
        Tags tags = detail.isEmpty() ? series : series.merge(Tags.parse(detail));
        String type = tags.get(tag);
        @Nullable Cell cell = Cell.of(tags.get("latitude"), tags.get("longitude"), cellDegrees);
        return new Group(
                LocalDate.ofInstant(Instant.ofEpochMilli(atMs), zone),
                type == null ? "" : type,
                cell == null ? "" : cell.text());
    }
}
