package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/**
 * The latest result of a task's {@link AppCheck}.
 *
 * @param kind {@code http}, {@code tcp} or {@code command}
 * @param code the status, the exit code, or 1 if a connection was accepted and 0 if not; null without a result
 */
public record CheckResult(String kind, @Nullable Integer code) {
    ObjectNode json() {
        ObjectNode json = AppJson.object();
        ObjectNode result = json.putObject(kind);
        if (code != null && kind.equals("tcp")) {
            result.put("succeeded", code == 1);
        } else if (code != null) {
            result.put(kind.equals("http") ? "statusCode" : "exitCode", code);
        }
        return json;
    }
}
