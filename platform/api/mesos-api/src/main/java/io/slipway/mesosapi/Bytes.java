package io.slipway.mesosapi;

import java.util.Base64;

/**
 * Bytes that frameworks and their executors exchange; nobody else reads them.
 *
 * @param base64 as in JSON
 */
public record Bytes(String base64) {
    /** No bytes. */
    public static final Bytes NONE = new Bytes("");

    /** A copy of these. */
    public static Bytes of(byte[] bytes) {
        return new Bytes(Base64.getEncoder().encodeToString(bytes));
    }

    /** Whether there are none. */
    public boolean isEmpty() {
        return base64.isEmpty();
    }
}
