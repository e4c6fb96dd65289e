package io.slipway.installer.team;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One run of an installer that may have changed the cluster.
 *
 * @param id random, because two copies of a folder can reach the same number
 * @param author who ran it, and when
 */
public record Generation(long number, String id, String author) {
    private static final Pattern LINE = Pattern.compile("(\\d{1,15}) ([0-9a-f]+) (\\P{Cntrl}*)");

    static Optional<Generation> parse(String line) {
        Matcher parts = LINE.matcher(line);
        return parts.matches()
                ? Optional.of(new Generation(Long.parseLong(parts.group(1)), parts.group(2), parts.group(3)))
                : Optional.empty();
    }

    String line() {
        return number + " " + id + " " + author;
    }

    @Override
    public String toString() {
        return "generation " + number + " (" + author + ")";
    }
}
