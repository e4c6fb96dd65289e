package io.slipway.problems;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** A program, plugin or image in a version that Slipway has chosen: a line of {@code pins.txt}, which explains it. */
record Pin(boolean replaced, LocalDate reviewed, Optional<LocalDate> ends, String user, String name, String note) {
    /** Those of the list, and as a replaced one each release of a package that the catalogue no longer has. */
    static List<Pin> all() {
        return Stream.concat(
                        lines("pins.txt").map(Pin::parse),
                        lines("superseded.txt").map(Pin::superseded))
                .toList();
    }

    private static Pin superseded(String release) {
        String note = "is no longer part of Slipway, so its tasks may be unable to start";
        return new Pin(true, LocalDate.EPOCH, Optional.empty(), release.replace(' ', '@'), release, note);
    }

    private static Stream<String> lines(String resource) {
        try (InputStream in = Pin.class.getResourceAsStream(resource)) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"));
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
