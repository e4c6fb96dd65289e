package io.slipway.pipeline.timeseries.ingest.kafka.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.model.SinkReport;
import io.slipway.pipeline.timeseries.model.SinkReports;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SinksApiTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final AtomicReference<Instant> now = new AtomicReference<>(START);
    private final AtomicReference<@Nullable String> problem = new AtomicReference<>();
    private final Map<String, SinkReport> kept = new TreeMap<>();
    private final SinkReports reports = new SinkReports() {
        @Override
        public void report(SinkReport report) {
            kept.put(report.topic(), report);
        }

        @Override
        public void remove(String topic) {
            kept.remove(topic);
        }

        @Override
        public List<SinkReport> latest() {
            return List.copyOf(kept.values());
        }
    };
    private final SinkReporter reporter = new SinkReporter("sensors", reports, now::get, problem::get);

    private String answer() throws IOException {
        var out = new ByteArrayOutputStream();
        new SinksApi(reports, now::get)
                .respond(new Request("GET", SinksApi.PATH, Map.of(), new byte[0]))
                .body()
                .writeTo(out);
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void tellsWhatASinkReports() throws IOException {
        reporter.report();
        assertThat(answer()).isEqualTo("{\"problems\":[]}");

        problem.set("Kafka at a:9092 does not answer");
        reporter.report();
        assertThat(answer())
                .contains("The sink of topic sensors cannot store new points: Kafka at a:9092 does not answer.");
    }

    @Test
    void tellsThatASinkIsSilentUntilItIsStopped() throws IOException {
        reporter.report();
        now.set(START.plusSeconds(45));
        assertThat(answer()).isEqualTo("{\"problems\":[]}");

        now.set(START.plusSeconds(46));
        assertThat(answer()).contains("The sink of topic sensors has not reported for 46 seconds.");
        now.set(START.plusSeconds(600));
        assertThat(answer()).contains("has not reported for 10 minutes.");

        reporter.close();
        assertThat(answer()).isEqualTo("{\"problems\":[]}");
    }
}
