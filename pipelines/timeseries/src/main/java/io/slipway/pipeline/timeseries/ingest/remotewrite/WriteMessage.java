package io.slipway.pipeline.timeseries.ingest.remotewrite;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.slipway.pipeline.timeseries.ingest.PointStream;
import io.slipway.pipeline.timeseries.ingest.Repeats;
import io.slipway.pipeline.timeseries.ingest.SeriesCache;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.SeriesKey;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Track;
import io.slipway.pipeline.timeseries.model.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code prometheus.WriteRequest} of remote write 1.0. A stale marker ends its series until its next value.
 * Exemplars, native histograms and metadata are left out. Not thread-safe.
 *
 * @see <a href="https://prometheus.io/docs/specs/prw/remote_write_spec/">the specification</a>
 */
public final class WriteMessage {
    /** The label with the name of the metric. */
    public static final String NAME = "__name__";

    /** The NaN with which Prometheus marks the end of a series. It stays bits, because a double may not keep them. */
    public static final long STALE = 0x7ff0000000000002L;

    private static final int TIME_SERIES = 1;
    private static final int LABELS = 1;
    private static final int SAMPLES = 2;
    private static final int HISTOGRAMS = 4;
    private static final int MAX_PROBLEMS = 20;

    /** What the labels of a series mean. */
    record Labels(Track track, SeriesKey series) {}

    private final byte[] message;
    private final SeriesCache<Labels> known;
    private final PointStream points;
    private final Repeats repeats = new Repeats();
    private final List<String> problems = new ArrayList<>();

    /** The bits and the time of each sample of the present series. */
    private long[] samples = new long[2];

    /** @param known the labels of earlier requests */
    public WriteMessage(byte[] message, SeriesCache<Labels> known, PointStream points) {
        this.message = message;
        this.known = known;
        this.points = points;
    }

    /** Why series were left out; empty if all are valid. */
    List<String> problems() {
        return problems;
    }

    /** @throws IOException if the message is malformed */
    void read() throws IOException {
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
        int from = in.getTotalBytesRead();
        int labelsEnd = from;
        int count = 0;
        boolean histograms = false;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int field = WireFormat.getTagFieldNumber(tag);
            if (field == SAMPLES) {
                int before = in.pushLimit(in.readRawVarint32());
                sample(in, count++);
                in.popLimit(before);
            } else {
                histograms |= field == HISTOGRAMS;
                in.skipField(tag);
                labelsEnd = field == LABELS ? in.getTotalBytesRead() : labelsEnd;
            }
        }
        Labels labels = known.get(message, from, labelsEnd);
        labels = labels == null ? labels(from, labelsEnd) : labels;
        if (labels != null) {
            if (histograms) {
                problem("metric " + labels.track.metric() + ": native histograms cannot be stored; send classic ones");
            }
            add(labels, count);
        }
    }

    /** Null if they are invalid. */
    private @Nullable Labels labels(int from, int to) throws IOException {
        var all = new TreeMap<String, String>();
        String repeated = null;
        CodedInputStream in = CodedInputStream.newInstance(message, from, to - from);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (WireFormat.getTagFieldNumber(tag) == LABELS) {
                int before = in.pushLimit(in.readRawVarint32());
                repeated = label(in, all).orElse(repeated);
                in.popLimit(before);
            } else {
                in.skipField(tag);
            }
        }
        String metric = all.remove(NAME);
        Tags tags = Tags.of(all);
        try {
            if (metric == null) {
                throw new IllegalArgumentException("label " + NAME + " is missing");
            }
            if (repeated != null) {
                throw new IllegalArgumentException("label " + repeated + " occurs twice, expected each label once");
            }
            Point.checkMetric(metric);
            var labels = new Labels(Track.pointsOf(metric), SeriesKey.of(tags));
            known.offer(message, from, to, labels, 144 + to - from);
            return labels;
        } catch (IllegalArgumentException e) {
            problem("series " + metric + "{" + tags + "}: " + e.getMessage());
            return null;
        }
    }

    /** Returns its name if the series has that already. */
    private static Optional<String> label(CodedInputStream in, Map<String, String> labels) throws IOException {
        String name = "";
        String value = "";
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (WireFormat.getTagFieldNumber(tag)) {
                case 1 -> name = in.readStringRequireUtf8();
                case 2 -> value = in.readStringRequireUtf8();
                default -> in.skipField(tag);
            }
        }
        // An empty label is the same as none.
        return value.isEmpty() || labels.put(name, value) == null ? Optional.empty() : Optional.of(name);
    }

    private void sample(CodedInputStream in, int index) throws IOException {
        samples = 2 * index < samples.length ? samples : Arrays.copyOf(samples, 4 * index);
        Arrays.fill(samples, 2 * index, 2 * index + 2, 0);
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            switch (WireFormat.getTagFieldNumber(tag)) {
                case 1 -> samples[2 * index] = in.readFixed64();
                case 2 -> samples[2 * index + 1] = in.readInt64();
                default -> in.skipField(tag);
            }
        }
    }

    private void add(Labels labels, int count) {
        String metric = labels.track.metric();
        try {
            for (int i = 0; i < count; i++) {
                long atMs = samples[2 * i + 1];
                Point.checkTime(atMs);
                if (samples[2 * i] == STALE) {
                    points.add(Track.endsOf(metric), labels.series, atMs, true, 0);
                    continue;
                }
                double value = Double.longBitsToDouble(samples[2 * i]);
                if (repeats.replaces(metric, labels.series.hash(), atMs, Value.isWhole(value), Value.bits(value))) {
                    problem(Repeats.problem(metric, labels.series.tags(), atMs));
                }
                points.add(labels.track, labels.series, atMs, Value.isWhole(value), Value.bits(value));
            }
        } catch (IllegalArgumentException e) {
            problem("series " + metric + "{" + labels.series.tags() + "}: " + e.getMessage());
        }
    }

    private void problem(String text) {
        if (problems.size() < MAX_PROBLEMS) {
            problems.add(text);
        }
    }
}
