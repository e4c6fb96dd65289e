package io.slipway.pipeline.timeseries.query.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.pipeline.timeseries.http.Request;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.ingest.files.mapping.Options;
import io.slipway.pipeline.timeseries.ingest.files.mapping.Summary;
import io.slipway.pipeline.timeseries.ingest.files.mapping.UserFile;
import io.slipway.pipeline.timeseries.model.Layouts;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.StoredPoint;
import io.slipway.pipeline.timeseries.model.Tags;
import io.slipway.pipeline.timeseries.model.Value;
import io.slipway.pipeline.timeseries.testing.MemoryStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExportApiTest {
    private final MemoryStore store = new MemoryStore();
    private final ExportApi api = new ExportApi(store);

    private Response answer(Map<String, String> query) {
        return api.respond(new Request("GET", ExportApi.PATH, query, new byte[0]));
    }

    private String export(Map<String, String> query) throws IOException {
        var out = new ByteArrayOutputStream();
        answer(query).body().writeTo(out);
        return out.toString(StandardCharsets.UTF_8);
    }

    private void add(Point point) {
        store.write(List.of(StoredPoint.of(point, Layouts.DEFAULTS)));
    }

    private static Point point(String metric, long atMs, Value value, Map<String, String> tags) {
        return new Point(metric, Tags.of(tags), atMs, value);
    }

    @Test
    void writesTheSelectedPoints() throws IOException {
        add(point("power", 1_700_000_000_000L, Value.of(12.5), Map.of("site", "a, b")));
        add(point("power", 1_700_000_060_000L, Value.of(-3), Map.of("site", "c", "value", "x")));
        add(point("other", 1_700_000_000_000L, Value.of(1), Map.of("room", "r")));

        assertThat(export(Map.of("metric", "power"))).isEqualTo("""
            metric,time,value,site,tag.value
            power,2023-11-14T22:13:20Z,12.5,"a, b",
            power,2023-11-14T22:14:20Z,-3,c,x
            """.replace("\n", "\r\n"));
        assertThat(export(Map.of("metric", "power", "start", "2023-11-14T22:14:00Z")))
                .isEqualTo("metric,time,value,site,tag.value\r\npower,2023-11-14T22:14:20Z,-3,c,x\r\n");
        assertThat(export(Map.of("start", "2023-11-14", "end", "2023-11-14"))).hasLineCount(4);
        assertThat(export(Map.of("start", "2023-11-15"))).hasLineCount(1);
        assertThat(export(Map.of("tag.room", "r"))).contains("other,").doesNotContain("power,");
    }

    /** The most unusual texts and numbers that points can have. */
    @Test
    void isReadBackEqual(@TempDir Path folder) throws IOException {
        List<Point> points = List.of(
                point(
                        "crimes",
                        -1,
                        Value.of(1),
                        Map.of("type", "THEFT", "district", "008", "id", "007", "note", "a\nb")),
                point("crimes", 5, Value.of(1), Map.of("type", "THEFT", "district", "008", "id", "008")),
                point("=m", 3, Value.of(-3), Map.of("@a", "'=1", "b", "'-5", "c", "-5", "d", "x;+1\n\t=2", "e", "'x")),
                point("m", 0, Value.of(1e300), Map.of("time", "2024-01-31", "value", "7", "metric", "m", "tag.x", "1")),
                point("m", 1, Value.of(Long.MIN_VALUE), Map.of("a b", " spaces ", "c,d", "\"quoted\"", "tags.y", "2")),
                point("m", 7, Value.of(1), Map.of("t", "a", "_nanos", "000007", "_text", "1 day, 0:01")),
                point("m", 2, Value.of(0.1 + 0.2), Map.of("é", "日本\r\n", "x", "=1+1", "tag", "t")),
                point("m", 253_402_300_799_999L, Value.of(-1e-300), Map.of("port", "8080", "at", "1700000000000")),
                point("metric, \"two\"", 1_700_000_000_123L, Value.of(3), Map.of("none", "null", "nan", "NaN")));
        points.forEach(this::add);
        Path path = Files.writeString(folder.resolve("export.csv"), export(Map.of()));
        var file = new UserFile(path, "export.csv", new AtomicLong());

        List<Point> loaded = new ArrayList<>();
        var summary = new Summary();
        file.read(file.understand(new Options(Map.of()), Instant.EPOCH, Layouts.DEFAULTS), summary, loaded::addAll);

        assertThat(Files.readAllLines(path).get(0)).endsWith(",_nanos,_text");
        assertThat(summary.firstRejection()).isEmpty();
        assertThat(loaded).containsExactlyInAnyOrderElementsOf(points);
    }

    @Test
    void refusesInvalidRequests() {
        assertThat(answer(Map.of("metric", "unknown")).status()).isEqualTo(404);
        assertThat(answer(Map.of("start", "yesterday")).status()).isEqualTo(400);
        assertThat(answer(Map.of("from", "1")).status()).isEqualTo(400);
    }

    @Test
    void writesNoFormulas() throws IOException {
        add(point("=m", 0, Value.of(-3), Map.of("@a", "=1+1", "b", "-87.6", "c", "x;-1+A1", "d", " +1")));

        assertThat(export(Map.of()))
                .isEqualTo("metric,time,value,'@a,b,c,d\r\n"
                        + "'=m,1970-01-01T00:00:00Z,-3,'=1+1,-87.6,x;'-1+A1,' +1\r\n");
    }
}
