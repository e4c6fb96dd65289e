package io.slipway.client;

import io.slipway.client.json.JsonRecord;
import io.slipway.client.json.MayBeMissing;
import io.slipway.client.json.WriteNulls;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The messages with which the leader has the nodes of a service carry out the steps of plans. Nodes may be programs in
 * any language; see {@code docs/develop/packages.md}.
 */
public final class NodeOperations {
    private NodeOperations() {}

    /**
     * A step as the cluster has recorded it.
     *
     * @param id unique in the cluster; another attempt has another id
     * @param instance the index of the instance of the app
     * @param wanted false once the operator has stopped the step
     */
    public record Step(
            String id, String app, int instance, String operation, boolean wanted, Map<String, String> parameters)
            implements JsonRecord {}

    /** Tells a node to look up a step, and so to start or stop it. */
    public record Start(String step) implements JsonRecord {}

    /** The operations and questions that a node knows, and the step that it runs. */
    @WriteNulls
    public record Listing(Optional<List<String>> operations, Optional<String> running) implements JsonRecord {}

    /**
     * How far a node is with a step.
     *
     * @param status {@code RUNNING}, {@code COMPLETE}, {@code FAILED} or {@code STOPPED}
     * @param result what it has achieved, or why it has failed
     */
    public record Run(
            @MayBeMissing String step,
            @MayBeMissing String operation,
            @MayBeMissing String status,
            @MayBeMissing String result,
            Optional<ServicePlan.Progress> progress)
            implements JsonRecord {}

    /** The response to a question. For a report, the reason is its JSON. */
    public record Answer(boolean yes, @MayBeMissing String reason) implements JsonRecord {}

    /** The body of an error response. */
    public record Failure(@MayBeMissing String reason) implements JsonRecord {}
}
