package io.slipway.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.client.json.JsonRecord;
import java.util.List;

/**
 * What policies, or a change of them, mean for existing workloads.
 *
 * @param enforces false while policies are only reported
 * @param refused those that cannot start tasks
 * @param isolated those whose next tasks are isolated, unlike their present ones
 * @param names in words, the names in the network that workloads keep, but that a developer could not add
 */
public record PolicyReport(
        @JsonProperty("enforce") boolean enforces, List<Refused> refused, List<Isolated> isolated, List<String> names)
        implements JsonRecord {
    /**
     * A workload that asks for more than its policy allows.
     *
     * @param command with which an admin allows that
     */
    public record Refused(String path, String kind, List<Power> wishes, String command) {}

    /** A power that a workload asks for, and the field with which it does. */
    public record Power(String field, String permit) {}

    /** A workload that is isolated from its next start on. */
    public record Isolated(String path, String kind) {}
}
