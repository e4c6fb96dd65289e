package io.slipway.mesosapi.json;

import io.slipway.json.JsonException;

/**
 * An unknown type of message between master and agent. The other side has a later version; the receiver ignores the
 * message.
 */
public final class LaterMessageException extends JsonException {
    LaterMessageException(String type) {
        super("type", "'" + type + "' is not a message between master and agent in this version");
    }
}
