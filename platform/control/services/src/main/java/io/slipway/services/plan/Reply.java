package io.slipway.services.plan;

import io.slipway.client.ServiceReports;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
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

    /** Returns the report {@code warnings}; empty if the node has given none. */
    default Optional<ServiceReports.Warnings> warnings() {
        return report(ServiceReports.Warnings.class);
    }

    /** Returns the report in an answer; empty if the node has given none. */
    default <T extends Record> Optional<T> report(Class<T> type) {
        return this instanceof Answer answer && answer.yes() && !answer.reason().isEmpty()
                ? Optional.of(JsonCodec.PLAIN.read(Json.parse(answer.reason()), type))
                : Optional.empty();
    }
}
