package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;

/**
 * One reason why an instance, a deployment or the run of a job waits.
 *
 * @param code stable, such as {@code memory}
 */
public record Wait(String code, String message) {
    static List<Wait> in(Json holder) {
        return holder.get("waitReasons").items().stream()
                .map(one ->
                        new Wait(one.get("code").text(""), one.get("message").text("")))
                .toList();
    }

    /** As the API has it. */
    public Json json() {
        return Json.object().with("code", code).with("message", message);
    }
}
