package io.slipway.pipeline.timeseries.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.pipeline.timeseries.testing.ProgramProcess;
import io.slipway.pipeline.timeseries.testing.PrometheusServer;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Data of users on real servers: files, line protocol, remote write and a topic with JSON of their own; queries
 * and export.
 */
@ExtendWith(Servers.Extension.class)
@SystemTest(part = Part.SERVICES, shares = "timeseries-servers")
@LongTest(guards = "timeseries")
class OwnDataTest {
    private static final int ROWS = 4000;
    private static final Instant START =
            Instant.now().truncatedTo(ChronoUnit.DAYS).minus(100, ChronoUnit.DAYS);

    @TempDir
    private Path folder;

    /** 100 days, one row in six hours for each of ten sites, as a German spreadsheet writes it. */
    private static String csv() {
        var rows = new StringBuilder("time;site;kw\n");
        for (int i = 0; i < ROWS; i++) {
            rows.append(START.plus(i / 10 * 360L, ChronoUnit.MINUTES))
                    .append(";site ")
                    .append(i % 10)
                    .append(';')
                    .append(i)
                    .append(",5\n");
        }
        return rows.toString();
    }

    private static String json() {
        var rows = new StringBuilder();
        for (int i = 0; i < 1000; i++) {
            rows.append("{\"at\":")
                    .append(START.plus(i, ChronoUnit.HOURS).getEpochSecond())
                    .append(",\"place\":{\"city\":\"K\u00f6ln\"},\"celsius\":")
                    .append(i / 4.0)
                    .append("}\n");
        }
        return rows.toString();
    }

    private static void load(ProgramProcess query, String name, String content) {
        String path = "/api/v1/files/"
                + query.http()
                        .post("/api/v1/files?name=" + name, content)
                        .path("id")
                        .asText();
        query.http().post(path + "/load", "");
        query.await("the file is loaded", Pipeline.LONG, () -> {
            JsonNode file = query.http().get(path);
            assertThat(file.path("state").asText()).as("%s", file).isNotIn("asking", "failed");
            return file.path("state").asText().equals("loaded");
        });
    }

    private static long exported(ProgramProcess query, String metric) throws IOException, InterruptedException {
        URI export = URI.create(query.http().root() + "/api/v1/export?metric=" + metric);
        String csv = HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(export).build(), HttpResponse.BodyHandlers.ofString())
                .body();
        return Math.max(0, csv.lines().count() - 1);
    }

    @Test
    @Needs(Need.PROMETHEUS)
    void loadsQueriesExportsAndExpires(Servers servers) throws Exception {
        String kafka = servers.kafka().address();
        try (Pipeline pipeline =
                new Pipeline(folder, "owndata", kafka, servers.cassandra().address())) {
            ProgramProcess query = pipeline.with(
                            "MAPPING",
                            "--time at --time-format epoch-s --value celsius --tags place.city --metric topic")
                    .start()
                    .awaitReady();
            String root = query.http().root();
            try (var prometheus = new PrometheusServer(folder.resolve("prometheus"), root + "/api/v1/write")) {
                load(query, "power.csv", csv());
                load(query, "weather.jsonl", json());
                query.http().post("/write?precision=s", "cpu,host=a usage=12.5 " + START.getEpochSecond() + "\n");

                assertThat(prometheus.query("instant", root, "sum(sum_over_time(power[200d]))"))
                        .contains("{} => " + (long) ROWS * ROWS / 2 + " ");
                assertThat(prometheus.query(
                                "range",
                                "--start=" + START.getEpochSecond(),
                                "--end=" + START.plusSeconds(7200).getEpochSecond(),
                                "--step=1h",
                                root,
                                "topk(1, weather)"))
                        .contains("place_city=\"K\u00f6ln\"", "0 @[", "0.25 @[", "0.5 @[");
                assertThat(prometheus.query("labels", root, "site")).contains("site 0", "site 9");
                assertThat(prometheus.query("series", "--match=cpu.usage", root))
                        .contains("host=\"a\"");
                query.await(
                        "Prometheus has sent samples",
                        Pipeline.LONG,
                        () -> prometheus
                                .query(
                                        "instant",
                                        root,
                                        "histogram_quantile(0.5, prometheus_http_response_size_bytes_bucket)")
                                .contains("handler=\"/metrics\""));
            }
            storesATopic(kafka, pipeline.topic(), query);
            assertThat(exported(query, "topic")).isEqualTo(1000);
            assertThat(exported(query, "power")).isEqualTo(ROWS);
            assertThat(exported(query, "weather")).isEqualTo(1000);
            assertThat(exported(query, "cpu.usage")).isEqualTo(1);
            expires(pipeline, query);
        }
    }

    /** Old points are replaced by a point for each day and site, or removed; other metrics stay. */
    private static void expires(Pipeline pipeline, ProgramProcess query) throws Exception {
        assertThat(query.http().get("/storage").path("spreadLog").asBoolean()).isTrue();
        ProgramProcess successor =
                pipeline.with("RETENTION", "power=30d/1d,weather=30d").start().awaitReady();
        assertThat(successor.status().path("keeper").asBoolean())
                .as("while the first has the lease")
                .isFalse();
        assertThat(Pipeline.counts(successor, "weather", "place.city")).isNotEmpty();
        query.close();
        successor.process().awaitOutput("points beyond their retention were removed", Pipeline.LONG);
        expired(successor);
    }

    private static void expired(ProgramProcess query) throws Exception {
        query.await(
                "old points are gone",
                Pipeline.LONG,
                () -> Pipeline.counts(query, "weather", "place.city").isEmpty());
        assertThat(sum(Pipeline.counts(query, "power", "site")))
                .as("the name covers the roll-ups")
                .isEqualTo(ROWS);
        long days = exported(query, "power:count_1d") / 10;
        assertThat(days).as("one more if midnight has passed").isBetween(70L, 71L);
        assertThat(exported(query, "power")).isEqualTo(ROWS - days * 40);
        assertThat(exported(query, "power:avg_1d")).isEqualTo(days * 10);
        assertThat(exported(query, "topic")).isEqualTo(1000);
    }

    private static long sum(Map<String, Long> counts) {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Sends the lines of {@link #json}, and one that does not fit. */
    private static void storesATopic(String kafka, String topic, ProgramProcess sink) {
        try (var producer = new KafkaProducer<String, String>(
                Map.of("bootstrap.servers", kafka), new StringSerializer(), new StringSerializer())) {
            (json() + "{\"at\":\"noon\",\"place\":{\"city\":\"Bonn\"},\"celsius\":1}")
                    .lines()
                    .forEach(message -> producer.send(new ProducerRecord<>(topic, message)));
        }
        sink.await("all messages are processed", Pipeline.LONG, () -> {
            JsonNode status = sink.status();
            return status.path("pointsStored").asInt() == 1000
                    && status.path("deadLettered").asInt() == 1;
        });
        assertThat(sink.http().get("/dead-letters").path("deadLetters"))
                .hasSize(1)
                .allSatisfy(letter -> assertThat(letter.path("reason").asText()).contains("at is 'noon'"));
    }
}
