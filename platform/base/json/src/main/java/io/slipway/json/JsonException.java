package io.slipway.json;

/** Text that is not JSON, or JSON of another form than expected. The message has the path, the value and the reason. */
public class JsonException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    /**
     * @param path where, such as {@code accept.operations[0].launch}; empty for the whole
     * @param problem what is wrong
     */
    public JsonException(String path, String problem) {
        super((path.isEmpty() ? "the message" : path) + ": " + problem);
    }

    JsonException(String message, Throwable cause) {
        super(message, cause);
    }
}
