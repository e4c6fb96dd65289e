package io.slipway.mesosapi;

/** A framework or a task may not do what it asks for. The message is for users. */
public final class Unauthorized extends RuntimeException {
    public Unauthorized(String message) {
        super(message, null, false, false);
    }
}
