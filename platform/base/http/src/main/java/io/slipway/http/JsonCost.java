package io.slipway.http;

/**
 * Estimates the memory for handling a JSON request. It depends on the number of values rather than on their length: 12
 * MB of short texts take 300 MB, a single text of 12 MB takes 40 MB.
 */
final class JsonCost {
    /** Smaller bodies are not parsed, but estimated as if they only had the shortest values. */
    private static final int LOOKED_AT_BYTES = 16 * 1024;

    private static final int MOST_FOR_BYTE = 30;

    /** The parsed tree, the objects created from it, and the output. */
    private static final int COPIES = 3;

    private static final int TEXT_BYTES = 64;
    private static final int CONTAINER_BYTES = 90;
    private static final int PLACE_BYTES = 24;

    private JsonCost() {}

    /** Returns bytes of heap. A body that is not JSON costs a little more than its length. */
    static long of(byte[] body) {
        return body.length < LOOKED_AT_BYTES ? (long) MOST_FOR_BYTE * body.length : counted(body);
    }

    private static long counted(byte[] body) {
        long quotes = 0;
        long containers = 0;
        long places = 0;
        boolean inText = false;
        boolean escaped = false;
        for (byte next : body) {
            if (next == 0) {
                continue; // half of a UTF-16 character
            }
            if (escaped) {
                escaped = false;
            } else if (next == '"') {
                inText = !inText;
                quotes++;
            } else if (inText) {
                escaped = next == '\\';
            } else if (next == ',' || next == ':') {
                places++;
            } else if (next == '{' || next == '[') {
                containers++;
            }
        }
        return COPIES * (body.length + quotes / 2 * TEXT_BYTES + containers * CONTAINER_BYTES + places * PLACE_BYTES);
    }
}
