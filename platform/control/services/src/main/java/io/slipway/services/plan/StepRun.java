package io.slipway.services.plan;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A step of a plan that was started. Immutable.
 *
 * @param id unique in the cluster
 * @param name such as {@code kafka-0:[restart]}
 * @param work what it does
 * @param instance the index of its node; -1 while an operation on one node has not chosen it
 * @param state what is recorded about it
 * @param attempt 1 at first; a restart of the step raises it
 * @param task the task that it stops; empty before it starts, and for operations
 * @param result how it ended, for people; empty before
 * @param startedAt null before it starts
 * @param finishedAt null before it ends
 */
public record StepRun(
        String id,
        String name,
        @JsonUnwrapped Work work,
        int instance,
        State state,
        int attempt,
        String task,
        String result,
        @Nullable Instant startedAt,
        @Nullable Instant finishedAt) {
    /** Its states. Their names are stored. */
    public enum State {
        /** It has changed nothing yet. */
        PENDING,
        /** It is recorded that it changes its node now. */
        STARTED,
        /** It has succeeded. */
        COMPLETE,
        /** It has failed. */
        ERROR
    }

    /** Whether nothing more happens by itself. */
    public boolean isOver() {
        return state == State.COMPLETE || state == State.ERROR;
    }

    /** The id under which its node knows this attempt. */
    public String nodeStep() {
        return id + "." + attempt;
    }

    StepRun started(int node, String stopped, Instant now) {
        return new StepRun(id, name, work, node, State.STARTED, attempt, stopped, "", now, null);
    }

    StepRun ended(State how, String why, Instant now) {
        return new StepRun(id, name, work, instance, how, attempt, task, why, startedAt == null ? now : startedAt, now);
    }

    /** The same step before its next attempt. */
    StepRun again() {
        return new StepRun(id, name, work, instance, State.PENDING, attempt + 1, "", "", null, null);
    }
}
