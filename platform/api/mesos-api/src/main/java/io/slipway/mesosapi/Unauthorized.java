package io.slipway.mesosapi;

/** A framework or a task may not do what it asks for. The message is for users. */
public final class Unauthorized extends RuntimeException {
    private final boolean temporary;

    public Unauthorized(String message) {
        this(message, false);
    }

    private Unauthorized(String message, boolean temporary) {
        super(message, null, false, false);
        this.temporary = temporary;
    }

    /** The same launch can succeed in a moment. */
    public static Unauthorized forNow(String message) {
        return new Unauthorized(message, true);
    }

    public boolean isTemporary() {
        return temporary;
    }
}
