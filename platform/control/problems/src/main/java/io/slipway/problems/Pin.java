package io.slipway.problems;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A program, plugin or image in a version that Slipway has chosen: a line of {@code pins.txt}, which explains it. */
record Pin(boolean replaced, LocalDate reviewed, Optional<LocalDate> ends, String user, String name, String note) {
    static List<Pin> all() {
        try (InputStream in = Pin.class.getResourceAsStream("pins.txt")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(Pin::parse)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Pin parse(String line) {
        String[] columns = line.split(" +", 6);
        if (columns.length < 5 || !columns[0].matches("current|replaced")) {
            throw new IllegalStateException(
                    "pins.txt has '" + line + "', expected STATE REVIEWED ENDS USER PIN [NOTE]");
        }
        return new Pin(
                columns[0].equals("replaced"),
                LocalDate.parse(columns[1]),
                Optional.of(columns[2]).filter(date -> !date.equals("-")).map(LocalDate::parse),
                columns[3],
                columns[4],
                columns.length > 5 ? columns[5] : "");
    }

    /** Why it should no longer run; empty if it may. */
    Optional<String> fault(LocalDate today) {
        return replaced
                ? Optional.of(name + " " + note)
                : ends.filter(today::isAfter).map(end -> name + " has had no support since " + end);
    }
}
