package io.slipway.client;

import io.slipway.client.json.JsonRecord;
import io.slipway.client.json.MayBeMissing;
import io.slipway.client.json.OmitEmpty;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A plan of a {@link StatefulService}, as in the API of the DC/OS service SDK. Schedulers of that SDK send only ids,
 * names, statuses, messages and errors.
 *
 * @param id of the run; empty if the plan was never started
 * @param reason why the plan cannot start or go on; may be empty
 */
public record ServicePlan(
        @OmitEmpty String id,
        Optional<Instant> startedAt,
        Optional<Instant> finishedAt,
        List<Phase> phases,
        List<String> errors,
        @OmitEmpty String reason,
        Status status,
        @OmitEmpty String strategy)
        implements JsonRecord {

    /** The status of a plan, a phase or a step. */
    public enum Status {
        PENDING,
        PREPARED,
        STARTING,
        STARTED,
        IN_PROGRESS,
        DELAYED,
        /** It waits for the user. */
        WAITING,
        COMPLETE,
        ERROR;

        /** Returns whether the work has ended. */
        public boolean isFinal() {
            return this == COMPLETE || this == ERROR;
        }

        /** Returns whether the work has begun and goes on without the user. */
        public boolean isRunning() {
            return this == STARTING || this == STARTED || this == IN_PROGRESS || this == DELAYED;
        }
    }

    /** A group of steps. */
    public record Phase(
            @MayBeMissing String id,
            String name,
            List<Step> steps,
            Status status,
            @OmitEmpty String strategy) {}

    /**
     * The work on one node.
     *
     * @param reason its result, or why it waits or has failed
     */
    public record Step(
            @MayBeMissing String id,
            String name,
            Status status,
            @MayBeMissing String message,
            Optional<Integer> attempt,
            @MayBeMissing String reason,
            Optional<Instant> startedAt,
            Optional<Instant> finishedAt,
            Optional<List<Blocker>> blockedBy,
            Optional<Progress> progress) {}

    /** What an agent lacks for a node. Without an agent, {@code what} is the whole reason. */
    public record Blocker(Optional<String> agent, String what, Optional<String> have, Optional<String> want) {}

    /**
     * The finished part of an operation.
     *
     * @param total 0 if it is unknown
     * @param unit what is counted, such as {@code tables}
     */
    public record Progress(
            @MayBeMissing long done,
            @MayBeMissing long total,
            @MayBeMissing String unit) {}

    /** Returns the steps of all phases. */
    public List<Step> steps() {
        return phases.stream().flatMap(phase -> phase.steps().stream()).toList();
    }

    /** Returns a copy with this status. */
    public ServicePlan withStatus(Status other) {
        return new ServicePlan(id, startedAt, finishedAt, phases, errors, reason, other, strategy);
    }

    /** Returns a copy with these phases. */
    public ServicePlan withPhases(List<Phase> others) {
        return new ServicePlan(id, startedAt, finishedAt, others, errors, reason, status, strategy);
    }
}
