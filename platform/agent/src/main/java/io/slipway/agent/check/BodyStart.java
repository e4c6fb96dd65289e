package io.slipway.agent.check;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;

/** Keeps the beginning of a response's body. Thread-safe. */
final class BodyStart implements Consumer<Optional<byte[]>> {
    /** It may become part of a status update, which masters store. */
    private static final int MAX_BYTES = 2048;

    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

    @Override
    public synchronized void accept(Optional<byte[]> piece) {
        piece.ifPresent(bytes -> kept.write(bytes, 0, Math.min(bytes.length, MAX_BYTES - kept.size())));
    }

    synchronized String text() {
        return kept.toString(StandardCharsets.UTF_8);
    }
}
