package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;

/**
 * What policies, or a change of them, mean for existing workloads.
 *
 * @param json the complete answer
 */
public record PolicyReport(Json json) {
    /**
     * A workload that asks for more than its policy allows.
     *
     * @param wishes each as {@code field: power}
     * @param command with which an admin allows them
     */
    public record Refused(String kind, String path, List<String> wishes, String command) {}

    /** False while policies are only reported. */
    public boolean enforces() {
        return json.get("enforce").flag(false);
    }

    public List<Refused> refused() {
        return json.get("refused").items().stream()
                .map(one -> new Refused(
                        one.get("kind").text(""),
                        one.get("path").text(""),
                        one.get("wishes").items().stream()
                                .map(wish -> wish.get("field").text("") + ": "
                                        + wish.get("permit").text(""))
                                .toList(),
                        one.get("command").text("")))
                .toList();
    }

    /** The workloads that are isolated from their next start on, such as {@code app /shop/api}. */
    public List<String> isolated() {
        return json.get("isolated").items().stream()
                .map(one -> one.get("kind").text("") + " " + one.get("path").text(""))
                .toList();
    }

    /** In words, the names in the network that workloads keep, but that a developer could not add. */
    public List<String> names() {
        return json.get("names").texts();
    }
}
