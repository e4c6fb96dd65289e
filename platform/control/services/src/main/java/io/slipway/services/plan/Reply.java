package io.slipway.services.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The latest reply to a {@link Request}. */
public sealed interface Reply {
    /** Stands for the answer of a node to which a question does not apply. */
    static Reply noCondition() {
        return new Answer(true, "");
    }

    /**
     * To a question.
     *
     * @param reason in words, for people
     */
    record Answer(boolean yes, String reason) implements Reply {}

    /** There was none, for this reason. */
    record Unreachable(String reason) implements Reply {}

    /**
     * How far an operation is.
     *
     * @param result the result, or why it waits or failed
     * @param done finished units of work
     * @param total all units; 0 if that is unknown
     * @param unit what is counted; empty for none
     */
    record Operation(Status status, String result, long done, long total, String unit) implements Reply {}

    /** The status of an operation. */
    enum Status {
        /** The node has accepted it. */
        RUNNING,
        /** The node is busy with another one. */
        WAITING,
        /** It has succeeded. */
        COMPLETE,
        /** It has failed, or the node refuses it. */
        FAILED
    }

    /** The texts of a report {@code {"warnings":["..."]}}; empty if the node has given none. */
    default Optional<List<String>> warnings() {
        return texts("warnings");
    }

    /** A list of texts in a report; empty if the node has given no report. */
    default Optional<List<String>> texts(String field) {
        return this instanceof Answer answer && answer.yes() && !answer.reason().isEmpty()
                ? Optional.of(Json.parse(answer.reason())
                        .path(field)
                        .valueStream()
                        .map(JsonNode::asText)
                        .toList())
                : Optional.empty();
    }

    /** Whether that report says that data is lost. */
    default boolean isCritical() {
        return this instanceof Answer answer
                && warnings().isPresent()
                && Json.parse(answer.reason()).path("critical").asBoolean();
    }

    /** A plan that a service needs, with the values for it. */
    record DuePlan(String name, Map<String, String> parameters) {}

    /** The field {@code plan} of that report. */
    default Optional<DuePlan> duePlan() {
        return this instanceof Answer answer && answer.yes() && !answer.reason().isEmpty()
                ? Optional.ofNullable(Json.parse(answer.reason()).get("plan"))
                        .map(plan -> JsonCodec.PLAIN.read(plan, DuePlan.class))
                : Optional.empty();
    }
}
