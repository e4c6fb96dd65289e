package io.slipway.pipeline.timeseries.query.promql;

import static io.slipway.pipeline.timeseries.query.promql.RemoteWriteApiTest.message;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.xerial.snappy.Snappy;

class RemoteReadApiTest {
    private final MemoryStore store = new MemoryStore();
    private final RemoteReadApi api = new RemoteReadApi(store, 100);

    private static Request request(ByteString message) throws IOException {
        return new Request("POST", RemoteReadApi.PATH, Map.of(), Snappy.compress(message.toByteArray()));
    }

    /** For all times. */
    private static ByteString query(int type, String metric) throws IOException {
        return message(out -> out.writeBytes(1, message(query -> {
            query.writeInt64(1, Long.MIN_VALUE);
            query.writeInt64(2, Long.MAX_VALUE);
            query.writeBytes(3, message(matcher -> {
                matcher.writeEnum(1, type);
                matcher.writeString(2, "__name__");
                matcher.writeString(3, metric);
            }));
        })));
    }

    private int status(ByteString message) throws IOException {
        return api.respond(request(message)).status();
    }

    @Test
    void limitsAllQueriesOfARequestTogether() throws IOException {
        store.add("temp", 1, Map.of("site", "a"));
        store.add("temp", 1, Map.of("site", "b"));

        assertThat(status(query(0, "temp"))).isEqualTo(200);
        assertThat(status(query(0, "temp").concat(query(2, "t.*")))).isEqualTo(422);
    }

    private String answer(ByteString message) throws IOException {
        var body = new ByteArrayOutputStream();
        api.respond(request(message)).body().writeTo(body);
        return Snappy.uncompressString(body.toByteArray(), StandardCharsets.ISO_8859_1);
    }

    @Test
    void aSimilarTagOfAnotherMetricRenamesNoLabel() throws IOException {
        store.add("calls", 1, Map.of("service.name", "shop"));
        store.add("other", 1, Map.of("service_name", "shop"));

        assertThat(answer(query(0, "calls"))).contains("service_name").doesNotContain("U__");
        assertThat(answer(query(2, "calls|other"))).contains("service_name", "U__service_2e_name");
    }

    @Test
    void refusesWhatItCannotAnswer() throws IOException {
        assertThat(status(query(4, "temp"))).isEqualTo(400);
        assertThat(status(query(2, "("))).isEqualTo(400);
        assertThat(status(query(0, "temp").substring(0, 9))).isEqualTo(400);
        assertThat(status(message(out -> out.writeByteArray(2, new byte[] {1}))))
                .isEqualTo(400);
        assertThat(status(message(out -> out.writeByteArray(2, new byte[] {1, 0}))))
                .isEqualTo(200);
        assertThat(status(ByteString.copyFrom(new byte[2 << 20]))).isEqualTo(413);
        assertThat(api.respond(new Request("POST", RemoteReadApi.PATH, Map.of(), new byte[0]))
                        .status())
                .isEqualTo(400);
        assertThat(api.respond(new Request("GET", RemoteReadApi.PATH, Map.of(), new byte[0]))
                        .status())
                .isEqualTo(405);
    }
}
