package io.slipway.pipeline.timeseries.ingest.otlp;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnsafeByteOperations;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceResponse;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.ExponentialHistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.metrics.v1.Sum;
import io.opentelemetry.proto.metrics.v1.SummaryDataPoint;
import io.opentelemetry.proto.resource.v1.Resource;
import io.slipway.pipeline.timeseries.ingest.Repeats;
import io.slipway.pipeline.timeseries.model.Details;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Tags;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Reads an {@code ExportMetricsServiceRequest}. It parses one data point at a time, because the objects of a whole
 * message need ten times its size. Not thread-safe.
 */
final class MetricsMessage {
    /** Fewer than for other protocols, because each bucket has its own copy of many tags. */
    private static final int BATCH_POINTS = 5_000;

    private static final int MAX_PROBLEMS = 20;

    private final BiConsumer<List<Point>, List<Point>> batches;
    private final Repeats repeats = new Repeats();
    private final Repeats milliseconds = new Repeats();
    private final Set<String> problems = new LinkedHashSet<>();
    private final List<Point> points = new ArrayList<>();
    private final List<Point> ends = new ArrayList<>();
    private long rejected;
    private int read;

    /** @param batches gets points and the ends of series, and may not keep the lists */
    MetricsMessage(BiConsumer<List<Point>, List<Point>> batches) {
        this.batches = batches;
    }

    /** @throws IOException if the message is malformed */
    ExportMetricsServiceResponse read(byte[] message) throws IOException {
        UnknownFieldSet request = fields(UnsafeByteOperations.unsafeWrap(message));
        for (ByteString resource : parts(request, ExportMetricsServiceRequest.RESOURCE_METRICS_FIELD_NUMBER)) {
            resource(fields(resource));
        }
        flush();
        var answer = ExportMetricsServiceResponse.newBuilder();
        if (!problems.isEmpty()) {
            answer.getPartialSuccessBuilder()
                    .setRejectedDataPoints(rejected)
                    .setErrorMessage(String.join("; ", problems));
        }
        return answer.build();
    }

    private void resource(UnknownFieldSet resource) throws IOException {
        Resource source = Resource.parseFrom(part(resource, ResourceMetrics.RESOURCE_FIELD_NUMBER));
        for (ByteString bytes : parts(resource, ResourceMetrics.SCOPE_METRICS_FIELD_NUMBER)) {
            UnknownFieldSet scope = fields(bytes);
            var library = InstrumentationScope.parseFrom(part(scope, ScopeMetrics.SCOPE_FIELD_NUMBER));
            Map<String, String> tags = Attributes.added(
                    Attributes.added(Map.of(), source.getAttributesList()), library.getAttributesList());
            if (!library.getName().isEmpty()) {
                tags.put("otel.scope.name", library.getName());
            }
            if (!library.getVersion().isEmpty()) {
                tags.put("otel.scope.version", library.getVersion());
            }
            for (ByteString metric : parts(scope, ScopeMetrics.METRICS_FIELD_NUMBER)) {
                metric(fields(metric), tags);
            }
        }
    }

    /** All kinds of data have the same numbers for their points and their temporality. */
    private void metric(UnknownFieldSet metric, Map<String, String> tags) throws IOException {
        String name = part(metric, Metric.NAME_FIELD_NUMBER).toStringUtf8();
        for (Metric.DataCase kind : Metric.DataCase.values()) {
            UnknownFieldSet data = fields(part(metric, kind.getNumber()));
            boolean delta = data.getField(Sum.AGGREGATION_TEMPORALITY_FIELD_NUMBER)
                    .getVarintList()
                    .contains((long) AggregationTemporality.AGGREGATION_TEMPORALITY_DELTA_VALUE);
            var series = new DataPoints(name, tags, delta);
            for (ByteString point : parts(data, Sum.DATA_POINTS_FIELD_NUMBER)) {
                try {
                    add(samples(series, kind, point), delta);
                } catch (IllegalArgumentException e) {
                    rejected++;
                    problem(name, String.valueOf(e.getMessage()));
                }
            }
        }
    }

    private List<DataPoints.Sample> samples(DataPoints series, Metric.DataCase kind, ByteString point)
            throws IOException {
        return switch (kind) {
            case GAUGE, SUM, DATA_NOT_SET -> series.of(NumberDataPoint.parseFrom(point));
            case HISTOGRAM -> series.of(HistogramDataPoint.parseFrom(point));
            case SUMMARY -> series.of(SummaryDataPoint.parseFrom(point));
            case EXPONENTIAL_HISTOGRAM -> {
                problem(
                        series.name(),
                        "only count and sum of an exponential histogram are stored; use explicit buckets");
                List<DataPoints.Sample> totals = series.of(ExponentialHistogramDataPoint.parseFrom(point));
                rejected++;
                yield totals;
            }
        };
    }

    private void add(List<DataPoints.Sample> samples, boolean delta) {
        long before = rejected;
        for (DataPoints.Sample sample : samples) {
            Point point = sample.point();

            if (sample.isEnd()) {
                ends.add(point);
            } else {
                points.add(placed(point, sample.nanos(), delta));
            }
        }
        rejected = Math.min(rejected, before + 1);
        if (points.size() + ends.size() >= BATCH_POINTS) {
            flush();
        }
    }

    /**
     * Nearly all times have nanoseconds, which cost more space than the point. So only deltas, which add up, and
     * further points of a millisecond keep them.
     */
    private Point placed(Point point, int nanos, boolean delta) {
        long tags = Tags.hash(point.tags().text());
        boolean further = milliseconds.replaces(point, tags, ++read);
        int kept = delta || further ? nanos : 0;
        // No point repeats another, also with an equal value: each is a part of a total.
        if (repeats.replaces(point, tags + nanos, read) || (further && !delta && nanos == 0)) {
            rejected++;
            problem(point.metric(), Repeats.problem(point));
        }
        return kept == 0
                ? point
                : new Point(point.metric(), Details.withNanos(point.tags(), kept), point.atMs(), point.value());
    }

    private void flush() {
        batches.accept(points, ends);
        points.clear();
        ends.clear();
    }

    private void problem(String metric, String text) {
        if (problems.size() < MAX_PROBLEMS) {
            problems.add("metric " + metric + ": " + text);
        }
    }

    /** Its parts share the bytes of the message. */
    private static UnknownFieldSet fields(ByteString message) throws IOException {
        CodedInputStream in = message.newCodedInput();
        in.enableAliasing(true);
        return UnknownFieldSet.parseFrom(in);
    }

    private static List<ByteString> parts(UnknownFieldSet message, int field) {
        return message.getField(field).getLengthDelimitedList();
    }

    /** A message that occurs several times is the sum of its parts. */
    private static ByteString part(UnknownFieldSet message, int field) {
        return ByteString.copyFrom(parts(message, field));
    }
}
