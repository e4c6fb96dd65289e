package io.slipway.pipeline.timeseries.prometheus;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.slipway.pipeline.timeseries.core.Point;
import io.slipway.pipeline.timeseries.core.Tags;
import io.slipway.pipeline.timeseries.core.Value;
import io.slipway.pipeline.timeseries.query.PointWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Reads {@code prometheus.WriteRequest} of remote write 1.0. A stale marker ends its series until its next value.
 * Exemplars, native histograms and metadata are left out. Not thread-safe.
 *
 * @see <a href="https://prometheus.io/docs/specs/prw/remote_write_spec/">the specification</a>
 */
final class WriteMessage {
    /** The label with the name of the metric. */
    static final String NAME = "__name__";

    /** The NaN with which Prometheus marks the end of a series. It stays bits, because a double may not keep them. */
    static final long STALE = 0x7ff0000000000002L;

    private static final int TIME_SERIES = 1;
    private static final int LABELS = 1;
    private static final int SAMPLES = 2;
    private static final int HISTOGRAMS = 4;
    private static final int MAX_PROBLEMS = 20;

    private record Sample(long bits, long atMs) {}

    private final BiConsumer<List<Point>, List<Point>> points;
    private final List<String> problems = new ArrayList<>();

    /** @param points gets the points and the ends of each series, those of a long one in parts */
    WriteMessage(BiConsumer<List<Point>, List<Point>> points) {
        this.points = points;
    }

    /** Why series were left out; empty if all are valid. */
    List<String> problems() {
        return problems;
    }

    /** @throws IOException if the message is malformed */
    void read(byte[] message) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(message);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (WireFormat.getTagFieldNumber(tag) == TIME_SERIES) {
                int before = in.pushLimit(in.readRawVarint32());
                series(in);
                in.popLimit(before);
            } else {
                in.skipField(tag);
            }
        }
    }

    private void series(CodedInputStream in) throws IOException {
        var labels = new TreeMap<String, String>();
        List<Sample> samples = new ArrayList<>();
        int histograms = 0;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int field = WireFormat.getTagFieldNumber(tag);
            if (field != LABELS && field != SAMPLES) {
                histograms += field == HISTOGRAMS ? 1 : 0;
                in.skipField(tag);
                continue;
            }
            int before = in.pushLimit(in.readRawVarint32());
            if (field == LABELS) {
                label(in, labels);
            } else {
                samples.add(sample(in));
            }
            in.popLimit(before);
        }
        if (histograms > 0 && problems.size() < MAX_PROBLEMS) {
            problems.add("metric " + labels.get(NAME) + ": native histograms cannot be stored; send classic ones");
        }
        add(labels, samples);
    }

    private static void label(CodedInputStream in, Map<String, String> labels) throws IOException {
        String name = "";
        String value = "";
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (WireFormat.getTagFieldNumber(tag)) {
                case 1 -> name = in.readStringRequireUtf8();
                case 2 -> value = in.readStringRequireUtf8();
                default -> in.skipField(tag);
            }
        }
        if (!value.isEmpty()) {
            labels.put(name, value); // an empty label is the same as none
        }
    }

    private static Sample sample(CodedInputStream in) throws IOException {
        long bits = 0;
        long atMs = 0;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (WireFormat.getTagFieldNumber(tag)) {
                case 1 -> bits = in.readFixed64();
                case 2 -> atMs = in.readInt64();
                default -> in.skipField(tag);
            }
        }
        return new Sample(bits, atMs);
    }

    private void add(Map<String, String> labels, List<Sample> samples) {
        String metric = labels.remove(NAME);
        Tags tags = Tags.of(labels);
        List<Point> ends = new ArrayList<>();
        List<Point> valid = new ArrayList<>();
        try {
            if (metric == null) {
                throw new IllegalArgumentException("label " + NAME + " is missing");
            }
            for (Sample sample : samples) {
                if (sample.bits() != STALE) {
                    valid.add(new Point(
                            metric, tags, sample.atMs(), Value.ofAny(Double.longBitsToDouble(sample.bits()))));
                } else {
                    ends.add(new Point(metric, tags, sample.atMs(), Value.of(0)));
                }
                if (valid.size() + ends.size() == PointWriter.BATCH_POINTS) {
                    points.accept(valid, ends);
                    valid = new ArrayList<>();
                    ends = new ArrayList<>();
                }
            }
        } catch (IllegalArgumentException e) {
            if (problems.size() < MAX_PROBLEMS) {
                problems.add("series " + metric + "{" + tags + "}: " + e.getMessage());
            }
        }
        points.accept(valid, ends);
    }
}
