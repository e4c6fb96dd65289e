package io.slipway.universe.kafka.console;

import io.slipway.client.json.Json;
import java.util.Base64;

/**
 * What the command line asks for.
 *
 * @param separator between key and value; empty for values only
 * @param partition -1 for all, or for the one of the key
 * @param last how many records before the end of each partition reading begins; -1 for all
 * @param max after how many records it ends
 */
record TopicRequest(
        boolean produces,
        String topic,
        String separator,
        int partition,
        long last,
        long max,
        boolean follow,
        boolean json) {
    /** @param encoded JSON in Base64, because a task's locale decides how Java reads other arguments */
    static TopicRequest parse(String encoded) {
        Json json = Json.parse(Base64.getDecoder().decode(encoded));
        return new TopicRequest(
                json.get("produce").flag(false),
                json.get("topic").text(""),
                json.get("separator").text(""),
                (int) json.get("partition").number(-1),
                json.get("last").number(-1),
                json.get("max").number(Long.MAX_VALUE),
                json.get("follow").flag(false),
                json.get("json").flag(false));
    }
}
