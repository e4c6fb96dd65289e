package io.slipway.topology.network.plan;

import java.util.Locale;
import java.util.stream.Stream;

/** What happens to a connection that a team, or the owner of a port, has not allowed. */
public enum TeamMode {
    /** It passes. */
    OPEN,
    /** It passes and is listed. */
    REPORT,
    /** It is refused and listed. */
    CLOSED;

    /** Returns its name in the API. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Reads a {@link #word}. */
    public static TeamMode of(String word) {
        return Stream.of(values())
                .filter(mode -> mode.word().equals(word))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("the mode '" + word + "': expected open, report or closed"));
    }
}
