package io.slipway.backups.store;

import io.slipway.client.Backups;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A scheduled backup, as its name describes it: {@code slipway-TIME-SERIES-KEY.backup}.
 *
 * @param series the same for all backups of a cluster, so that clusters can share a store
 * @param key the id of its key
 */
public record StoredBackup(String name, Instant time, String series, String key, long bytes) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Pattern NAME = Pattern.compile("slipway-([0-9T.]{19}Z)-([0-9a-f]{8})-([0-9a-f]{12})\\.backup");

    /** Names a new backup. */
    public static StoredBackup of(Instant time, String series, String key, long bytes) {
        return parse("slipway-" + TIME.format(time) + "-" + series + "-" + key + ".backup", bytes)
                .orElseThrow();
    }

    /** Empty for any other file. */
    public static Optional<StoredBackup> parse(String name, long bytes) {
        Matcher parts = NAME.matcher(name);
        try {
            return parts.matches()
                    ? Optional.of(new StoredBackup(
                            name, TIME.parse(parts.group(1), Instant::from), parts.group(2), parts.group(3), bytes))
                    : Optional.empty();
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Returns it as the API shows it. */
    public Backups.File file() {
        return new Backups.File(name, time, series, key, bytes);
    }
}
