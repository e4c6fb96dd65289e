package io.slipway.pipeline.timeseries.ingest.files.mapping;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.Timeseries.Question;
import io.slipway.pipeline.timeseries.model.Layouts;
import io.slipway.pipeline.timeseries.model.Point;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.io.TempDir;

/** Reads texts as a file that a user has sent. */
abstract class UserFileFixture {
    static final Instant NOW = Instant.parse("2026-06-01T00:00:00Z");
    static final String POWER = """
        time,site,kw
        2024-03-05 14:30:00,Nord,12.5
        2024-03-25 15:00:00,Süd,-3
        """;

    @TempDir
    private Path folder;

    final Summary summary = new Summary();

    UserFile file(byte[] content) throws IOException {
        Path path = folder.resolve("power.csv");
        Files.write(path, content);
        return new UserFile(path, "power.csv", new AtomicLong());
    }

    static Options options(String text) {
        var options = new TreeMap<String, String>();
        for (String option : text.isEmpty() ? new String[0] : text.split("; ")) {
            options.put(option.substring(0, option.indexOf('=')), option.substring(option.indexOf('=') + 1));
        }
        return new Options(options);
    }

    List<String> points(byte[] content, String options) throws IOException {
        UserFile file = file(content);
        Understanding understanding = file.understand(options(options), NOW, Layouts.DEFAULTS);
        assertThat(understanding.questions()).isEmpty();
        var points = new ArrayList<Point>();
        file.read(understanding, summary, points::addAll);
        return points.stream()
                .map(point -> point.metric() + "{" + point.tags() + "} " + Instant.ofEpochMilli(point.atMs()) + " "
                        + point.value())
                .toList();
    }

    List<String> points(String content, String options) throws IOException {
        return points(content.getBytes(StandardCharsets.UTF_8), options);
    }

    Question question(String content, String options) throws IOException {
        UserFile file = file(content.getBytes(StandardCharsets.UTF_8));
        Understanding understanding = file.understand(options(options), NOW, Layouts.DEFAULTS);
        if (!understanding.questions().isEmpty()) {
            return understanding.questions().get(0);
        }
        var counts = new Summary();
        file.read(understanding, counts, points -> {});
        return Objects.requireNonNull(understanding.question(counts));
    }

    List<String> remarks(String content) throws IOException {
        UserFile file = file(content.getBytes(StandardCharsets.UTF_8));
        return file.read(file.understand(options(""), NOW, Layouts.DEFAULTS), summary, points -> {});
    }

    String rejection() {
        return summary.firstRejection();
    }
}
