package io.slipway.pipeline.timeseries.query.promql;

import com.google.protobuf.CodedOutputStream;
import io.slipway.pipeline.timeseries.ingest.remotewrite.WriteMessage;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.SortedMap;

/** One {@code prometheus.TimeSeries} of an answer, which has at most one sample at a time. Not thread-safe. */
final class RemoteReadSeries {
    private final SortedMap<String, String> labels;
    private long[] times = new long[4];
    private long[] bits = new long[4];
    private int count;

    RemoteReadSeries(SortedMap<String, String> labels) {
        this.labels = labels;
    }

    void add(long atMs, double value) {
        insert(atMs, Double.doubleToRawLongBits(value));
    }

    /** Does nothing if there is a value at that time. */
    void end(long atMs) {
        insert(atMs, WriteMessage.STALE);
    }

    private void insert(long atMs, long value) {
        int at = count == 0 || times[count - 1] < atMs ? count : -Arrays.binarySearch(times, 0, count, atMs) - 1;
        if (at < 0) {
            if (value != WriteMessage.STALE) {
                bits[-at - 1] = value;
            }
            return;
        }
        if (count == times.length) {
            times = Arrays.copyOf(times, count + count / 2);
            bits = Arrays.copyOf(bits, times.length);
        }
        System.arraycopy(times, at, times, at + 1, count - at);
        System.arraycopy(bits, at, bits, at + 1, count - at);
        times[at] = atMs;
        bits[at] = value;
        count++;
    }

    /** The bytes of {@link #writeTo}. */
    int size() {
        int size = 0;
        for (var label : labels.entrySet()) {
            size += RemoteReadAnswer.fieldSize(labelSize(label));
        }
        for (int i = 0; i < count; i++) {
            size += RemoteReadAnswer.fieldSize(sampleSize(i));
        }
        return size;
    }

    void writeTo(CodedOutputStream out) throws IOException {
        for (var label : labels.entrySet()) {
            RemoteReadAnswer.beginField(out, 1, labelSize(label));
            out.writeString(1, label.getKey());
            out.writeString(2, label.getValue());
        }
        for (int i = 0; i < count; i++) {
            RemoteReadAnswer.beginField(out, 2, sampleSize(i));
            out.writeFixed64(1, bits[i]);
            out.writeInt64(2, times[i]);
        }
    }

    private static int labelSize(Map.Entry<String, String> label) {
        return CodedOutputStream.computeStringSize(1, label.getKey())
                + CodedOutputStream.computeStringSize(2, label.getValue());
    }

    private int sampleSize(int index) {
        return CodedOutputStream.computeFixed64Size(1, bits[index])
                + CodedOutputStream.computeInt64Size(2, times[index]);
    }
}
