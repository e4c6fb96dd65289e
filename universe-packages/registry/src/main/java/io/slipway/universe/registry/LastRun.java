package io.slipway.universe.registry;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The last run of retention. It is kept on the volume, so a restart neither skips a day nor hides a failure.
 *
 * @param problem empty if it succeeded
 */
record LastRun(Instant at, String problem) {
    private static final Duration RETRY = Duration.ofHours(1);

    /** Empty if there has been none, or the file is damaged. */
    static Optional<LastRun> read(Path file) throws IOException {
        try {
            Json json = Json.parse(Files.readAllBytes(file));
            return json.get("at")
                    .number()
                    .map(at -> new LastRun(
                            Instant.ofEpochSecond(at.longValue()),
                            json.get("problem").text("")));
        } catch (NoSuchFileException | JsonException e) {
            return Optional.empty();
        }
    }

    void write(Path file) throws IOException {
        WholeFile.replace(
                file,
                Json.object()
                        .with("at", at.getEpochSecond())
                        .with("problem", problem)
                        .toString());
    }

    /** @param hour of the day in UTC; negative for never */
    boolean isDue(int hour, Instant now) {
        Instant today = now.truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(hour));
        Instant latest = today.isAfter(now) ? today.minus(Duration.ofDays(1)) : today;
        return hour >= 0
                && (at.isBefore(latest)
                        || (!problem.isEmpty() && !at.plus(RETRY).isAfter(now)));
    }
}
