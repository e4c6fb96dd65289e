package io.slipway.pipeline.timeseries.query.promql;

import static io.slipway.pipeline.timeseries.query.promql.RemoteWriteApiTest.STALE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.ingest.remotewrite.RemoteWriteApi;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;
import org.xerial.snappy.Snappy;

class RemoteWriteApiTest {
    /** The NaN with which Prometheus marks the end of a series. */
    static final double STALE = Double.longBitsToDouble(0x7ff0000000000002L);

    private final MemoryStore store = new MemoryStore();
    private final LongAdder written = new LongAdder();
    private final RemoteWriteApi api = new RemoteWriteApi(store, written);

    interface Fields {
        void writeTo(CodedOutputStream out) throws IOException;
    }

    static ByteString message(Fields fields) throws IOException {
        ByteString.Output bytes = ByteString.newOutput();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        fields.writeTo(out);
        out.flush();
        return bytes.toByteString();
    }

    /** A series with labels as name, value, name, value, and samples one second apart. */
    static ByteString series(List<String> labels, double... values) throws IOException {
        return message(out -> {
            for (int i = 0; i < labels.size(); i += 2) {
                int label = i;
                out.writeBytes(1, message(one -> {
                    one.writeString(1, labels.get(label));
                    one.writeString(2, labels.get(label + 1));
                }));
            }
            for (int i = 0; i < values.length; i++) {
                int sample = i;
                out.writeBytes(2, message(one -> {
                    one.writeDouble(1, values[sample]);
                    one.writeInt64(2, 1_700_000_000_000L + sample * 1000L);
                }));
            }
            out.writeBytes(3, message(exemplar -> exemplar.writeDouble(2, 1)));
        });
    }

    private Response write(byte[] body, String type) {
        return api.respond(new Request("POST", RemoteWriteApi.PATH, Map.of(), body, type, Map.of()));
    }

    private int write(ByteString... series) throws IOException {
        ByteString all = message(out -> {
            for (ByteString one : series) {
                out.writeBytes(1, one);
            }
            out.writeBytes(3, ByteString.copyFromUtf8("metadata"));
        });
        return write(Snappy.compress(all.toByteArray()), "application/x-protobuf")
                .status();
    }

    private List<String> points(String metric) {
        List<String> points = new ArrayList<>();
        store.read(metric, 0, Long.MAX_VALUE / 2, tags -> true, (series, detail, atMs, value) -> {
            points.add("{" + series + "} " + (atMs - 1_700_000_000_000L) + " " + value);
            return true;
        });
        return points;
    }

    @Test
    void refusesNativeHistograms() throws IOException {
        ByteString histogram = message(out -> out.writeBytes(4, message(one -> one.writeUInt64(1, 7))));

        assertThat(write(series(List.of("__name__", "wait")).concat(histogram))).isEqualTo(400);
    }

    @Test
    void refusesALabelThatASeriesHasTwice() throws IOException {
        assertThat(write(series(List.of("__name__", "up", "a", "1", "a", "2"), 1)))
                .isEqualTo(400);
        assertThat(points("up")).isEmpty();
    }

    @Test
    void tellsTheSenderOfTwoValuesForOneTimeAlsoIfItKnowsTheSeries() throws IOException {
        List<String> labels = List.of("__name__", "up", "a", "1");

        assertThat(write(series(labels, 1), series(labels, 1))).isEqualTo(204);
        assertThat(write(series(labels, 2, 3), series(labels, 4))).isEqualTo(400);

        assertThat(points("up")).containsExactly("{a=1} 0 4", "{a=1} 1000 3");
    }

    @Test
    void storesSamplesWithTheirLabels() throws IOException {
        assertThat(write(
                        series(List.of("__name__", "up", "instance", "a:9100", "empty", ""), 1, 0.5, STALE),
                        series(List.of("__name__", "alone"), 3, Double.POSITIVE_INFINITY, Double.NaN)))
                .isEqualTo(204);

        assertThat(points("up")).containsExactly("{instance=a:9100} 0 1", "{instance=a:9100} 1000 0.5");
        assertThat(points("alone")).containsExactly("{} 0 3", "{} 1000 Infinity", "{} 2000 NaN");
        assertThat(written.sum()).isEqualTo(5);
    }

    @Test
    void refusesWhatPrometheusMustNotRepeat() throws IOException {
        assertThat(write(series(List.of("instance", "a"), 1), series(List.of("__name__", "up", "a", "b"), 1)))
                .isEqualTo(400);
        assertThat(points("up")).hasSize(1);
        assertThat(write(new byte[] {1, 2, 3}, "").status()).isEqualTo(400);
        byte[] cut = Arrays.copyOf(series(List.of("__name__", "up"), 1).toByteArray(), 9);
        assertThat(write(Snappy.compress(cut), "").status()).isEqualTo(400);
        assertThat(write(Snappy.compress(cut), "application/x-protobuf;proto=io.prometheus.write.v2.Request")
                        .status())
                .isEqualTo(415);
    }

    /** The length is checked before memory is reserved for it. */
    @Test
    void refusesBodiesThatAreTooLong() throws IOException {
        assertThat(write(Snappy.compress(new byte[40 * 1024 * 1024]), "").status())
                .isEqualTo(413);
    }
}
