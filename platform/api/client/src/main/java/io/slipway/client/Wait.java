package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.runtime.codes.WaitCode;
import java.util.List;

/**
 * One reason why an instance, a deployment or the run of a job waits.
 *
 * @param code stable, such as {@code memory}; {@code other} from masters of release 0.3.0 or earlier
 */
public record Wait(String code, String message) {
    static List<Wait> in(Json holder, List<String> sentences) {
        return holder.get("waitReasons").isMissing()
                ? sentences.stream()
                        .map(text -> new Wait(WaitCode.OTHER.text(), text))
                        .toList()
                : holder.get("waitReasons").items().stream()
                        .map(one -> new Wait(
                                one.get("code").text(""), one.get("message").text("")))
                        .toList();
    }

    /** As the API has it. */
    public Json json() {
        return Json.object().with("code", code).with("message", message);
    }
}
