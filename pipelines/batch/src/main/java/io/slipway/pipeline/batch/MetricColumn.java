package io.slipway.pipeline.batch;

import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Value;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.spark.sql.catalyst.util.ArrayBasedMapData;
import org.apache.spark.sql.catalyst.util.GenericArrayData;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.unsafe.types.UTF8String;
import org.jspecify.annotations.Nullable;

/**
 * A column of a metric's table.
 *
 * @param tag the name of its tag; empty for the other kinds
 */
record MetricColumn(String name, Kind kind, String tag) implements Serializable {
    /** What a column holds. */
    enum Kind {
        TIME,
        VALUE,
        TAG,
        ALL_TAGS
    }

    /** The columns for these tags. Spark ignores the case of names; one that is taken gets a prefix. */
    static List<MetricColumn> of(Collection<String> tags) {
        Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        taken.addAll(List.of("time", "value", "tags"));
        List<MetricColumn> columns = new ArrayList<>();
        columns.add(new MetricColumn("time", Kind.TIME, ""));
        columns.add(new MetricColumn("value", Kind.VALUE, ""));
        for (String tag : tags) {
            String name = tag;
            while ((!name.equals(tag) && tags.contains(name)) || !taken.add(name)) {
                name = "tag_" + name;
            }
            columns.add(new MetricColumn(name, Kind.TAG, tag));
        }
        columns.add(new MetricColumn("tags", Kind.ALL_TAGS, ""));
        return List.copyOf(columns);
    }

    static StructType schema(List<MetricColumn> columns) {
        StructType schema = new StructType();
        for (MetricColumn column : columns) {
            schema = schema.add(column.name, column.type(), column.kind == Kind.TAG);
        }
        return schema;
    }

    DataType type() {
        return switch (kind) {
            case TIME -> DataTypes.TimestampType;
            case VALUE -> DataTypes.DoubleType;
            case TAG -> DataTypes.StringType;
            case ALL_TAGS -> DataTypes.createMapType(DataTypes.StringType, DataTypes.StringType, false);
        };
    }

    boolean isOfTags() {
        return kind == Kind.TAG || kind == Kind.ALL_TAGS;
    }

    /** What it holds for a point, in Spark's internal form. */
    @Nullable
    Object cell(Tags tags, long atMs, Value value) {
        return switch (kind) {
            case TIME -> Long.valueOf(atMs * 1000);
            case VALUE -> Double.valueOf(value.asDouble());
            case TAG -> UTF8String.fromString(tags.get(tag));
            case ALL_TAGS ->
                new ArrayBasedMapData(
                        texts(tags.values().keySet()), texts(tags.values().values()));
        };
    }

    private static GenericArrayData texts(Collection<String> texts) {
        return new GenericArrayData(texts.stream().map(UTF8String::fromString).toArray());
    }
}
