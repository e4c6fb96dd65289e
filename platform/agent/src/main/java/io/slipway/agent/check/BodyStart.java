package io.slipway.agent.check;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps the beginning of a response's body. Thread-safe. */
final class BodyStart implements Consumer<Optional<byte[]>> {
    /** It may become part of a status update, which masters store. */
    private static final int MAX_BYTES = 2048;

    private static final Pattern REASON =
            Pattern.compile("\\{\"healthy\":false,\"reason\":\"((?:[^\"\\\\\\p{Cntrl}]|\\\\\\p{Print}){1,200})");

    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

    @Override
    public synchronized void accept(Optional<byte[]> piece) {
        piece.ifPresent(bytes -> kept.write(bytes, 0, Math.min(bytes.length, MAX_BYTES - kept.size())));
    }

    /** Why a program of a package is unhealthy, after a colon. Empty for other bodies, which may be private. */
    String reason() {
        Matcher found = REASON.matcher(text());
        return found.lookingAt() ? ": " + found.group(1).replace("\\\"", "\"") : "";
    }

    synchronized String text() {
        return kept.toString(StandardCharsets.UTF_8);
    }
}
