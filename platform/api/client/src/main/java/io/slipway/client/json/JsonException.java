package io.slipway.client.json;

/** The text is not valid JSON. The message contains the position and the reason. */
public final class JsonException extends RuntimeException {
    public JsonException(String message, Throwable cause) {
        super(message, cause);
    }
}
