package io.slipway.universe.kafkaconnect;

import io.slipway.client.json.Json;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The tasks of this worker that fail and try again, as Debezium does for ever with a wrong password. Connect calls them
 * running, and only logs their errors; {@code log4j2.xml} copies those lines into a file.
 */
record RetryLog(Path sandbox, Clock clock) {
    /** A task that has had no error for so long has recovered. */
    private static final Duration QUIET = Duration.ofSeconds(30);

    /** How the log names a task. */
    static String task(String connector, long number) {
        return "[" + connector + "|task-" + number + "] ";
    }

    /** The last stack trace of each such {@link #task}. */
    Json read() throws IOException {
        long since = clock.now().minus(QUIET).toEpochMilli();
        Map<String, Json> traces = new HashMap<>();
        for (String name : List.of("retries.log.1", "retries.log")) {
            for (String line : completeLines(sandbox.resolve(name))) {
                Json entry = Json.parse(line);
                String trace = entry.get("trace").text("").strip();
                boolean fails = !trace.isEmpty() && entry.get("at").number(0) >= since;
                traces.compute(entry.get("task").text(""), (task, before) -> fails ? Json.of(trace) : null);
            }
        }
        return Json.object(traces);
    }

    private static List<String> completeLines(Path file) throws IOException {
        try {
            String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
            return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }
}
