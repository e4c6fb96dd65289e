package io.slipway.client.json;

import org.jspecify.annotations.Nullable;

/** The text is not valid JSON. The message contains the position and the reason. */
public final class JsonException extends RuntimeException {
    public JsonException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
