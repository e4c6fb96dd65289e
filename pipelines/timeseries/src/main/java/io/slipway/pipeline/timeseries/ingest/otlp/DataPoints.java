package io.slipway.pipeline.timeseries.ingest.otlp;

import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.DataPointFlags;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.SummaryDataPoint;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Turns the data points of one metric into points, with the suffixes and labels that PromQL expects. Its methods throw
 * {@link IllegalArgumentException} for an invalid data point. Pure.
 *
 * @param tags of the resource and the scope
 * @param delta whether a value counts only since the one before it
 */
record DataPoints(String name, Map<String, String> tags, boolean delta) {
    private static final long NANOS_PER_MS = 1_000_000;

    /**
     * @param nanos those beyond its millisecond
     * @param isEnd whether it ends its series instead of having a value
     */
    record Sample(Point point, int nanos, boolean isEnd) {}

    List<Sample> of(NumberDataPoint point) {
        var samples = new Samples(point.getAttributesList(), point.getTimeUnixNano(), point.getFlags());
        if (point.hasAsInt()) {
            samples.add("", Map.of(), point.getAsInt());
        } else if (point.hasAsDouble() || samples.ended) {
            samples.add("", Map.of(), point.getAsDouble());
        } else {
            throw new IllegalArgumentException("a data point has no value");
        }
        return samples.all;
    }

    List<Sample> of(HistogramDataPoint point) {
        int bounds = point.getExplicitBoundsCount();
        if (point.getBucketCountsCount() != bounds + 1 && point.getBucketCountsCount() + bounds > 0) {
            throw new IllegalArgumentException("a histogram has " + bounds + " bounds and "
                    + point.getBucketCountsCount() + " buckets, expected one bucket more than bounds");
        }
        var samples = new Samples(point.getAttributesList(), point.getTimeUnixNano(), point.getFlags());
        samples.addTotals(point.getCount(), point.hasSum(), point.getSum());
        long upToBound = 0;
        for (int i = 0; i < point.getBucketCountsCount(); i++) {
            upToBound += point.getBucketCounts(i);
            samples.add("_bucket", Map.of("le", i < bounds ? text(point.getExplicitBounds(i)) : "+Inf"), upToBound);
        }
        return samples.all;
    }

    List<Sample> of(ExponentialHistogramDataPoint point) {
        var samples = new Samples(point.getAttributesList(), point.getTimeUnixNano(), point.getFlags());
        samples.addTotals(point.getCount(), point.hasSum(), point.getSum());
        return samples.all;
    }

    List<Sample> of(SummaryDataPoint point) {
        var samples = new Samples(point.getAttributesList(), point.getTimeUnixNano(), point.getFlags());
        samples.addTotals(point.getCount(), true, point.getSum());
        point.getQuantileValuesList()
                .forEach(one -> samples.add("", Map.of("quantile", text(one.getQuantile())), one.getValue()));
        return samples.all;
    }

    private static String text(double number) {
        if (Double.isInfinite(number)) {
            return number > 0 ? "+Inf" : "-Inf";
        }
        return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
    }

    /** Those of one data point. */
    private final class Samples {
        final List<Sample> all = new ArrayList<>();
        final boolean ended;
        private final Map<String, String> common;
        private final long atMs;
        private final int nanos;

        Samples(List<KeyValue> attributes, long atNanos, int flags) {
            if (name.isEmpty() || atNanos == 0) {
                throw new IllegalArgumentException(name.isEmpty() ? "its name is empty" : "a data point has no time");
            }
            common = Attributes.added(tags, attributes);
            if (delta) {
                common.put("temporality", "delta");
            }
            atMs = Long.divideUnsigned(atNanos, NANOS_PER_MS);
            nanos = (int) Long.remainderUnsigned(atNanos, NANOS_PER_MS);
            ended = (flags & DataPointFlags.DATA_POINT_FLAGS_NO_RECORDED_VALUE_MASK_VALUE) != 0;
        }

        void addTotals(long count, boolean hasSum, double sum) {
            add("_count", Map.of(), count);
            if (hasSum) {
                add("_sum", Map.of(), sum);
            }
        }

        void add(String suffix, Map<String, String> more, long whole) {
            add(suffix, more, Value.of(whole));
        }

        void add(String suffix, Map<String, String> more, double number) {
            add(suffix, more, Value.ofAny(number));
        }

        private void add(String suffix, Map<String, String> more, Value value) {
            var own = new TreeMap<>(common);
            own.putAll(more);
            all.add(new Sample(new Point(name + suffix, Tags.of(own), atMs, value), nanos, ended));
        }
    }
}
