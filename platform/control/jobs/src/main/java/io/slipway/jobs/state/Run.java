package io.slipway.jobs.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.mesosapi.TaskState;
import io.slipway.runtime.codes.FixedWording;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A run of a job. Immutable.
 *
 * <p>It is created; may wait for other runs of the job to end; waits for resources; has a task; and ends. If the task
 * fails, it may wait for resources again. A skipped run ends when it is created.
 *
 * @param job the id of its job
 * @param id unique in the job. For a nominal time always the same, so a time never gets two runs
 * @param nominal the time of the schedule that it is for; null for a run on request or after other jobs
 * @param createdAt when it was created
 * @param readyAt from when on it may be launched; null while it waits for other runs of the job
 * @param attempts its tasks, in order
 * @param stopping why its task is being killed; null if it is not
 * @param end how it ended; null before
 * @param given the interval that it was asked for or has inherited; null for none
 * @param env variables that it was asked for; not kept after its end
 */
public record Run(
        String job,
        String id,
        @Nullable Nominal nominal,
        @JsonProperty("created") Instant createdAt,
        @JsonProperty("ready") @Nullable Instant readyAt,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Attempt> attempts,
        @Nullable String stopping,
        @Nullable End end,

        @Nullable Interval given,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> env) {
    /** The time whose data a run works on. */
    public record Interval(Instant start, Instant end) {}

    /**
     * The nominal time of a run.
     *
     * @param schedule the id of the schedule
     * @param time the time according to the schedule
     * @param before where its interval begins: at the end of the last one that was not skipped
     */
    public record Nominal(String schedule, Instant time, Instant before) {}

    /**
     * The end of a run.
     *
     * @param reason why it failed or was skipped; empty for success
     */
    public record End(Outcome outcome, Instant at, String reason) {}

    /** How a run ended. */
    public enum Outcome {
        SUCCESS,
        FAILED,
        /** It never started. */
        SKIPPED
    }

    /** The reason of a run that a user has ended. */
    public static final String STOPPED_ON_REQUEST = FixedWording.STOPPED_ON_REQUEST.with("");

    /** The number of tasks that are kept. A run that always fails has more. */
    static final int ATTEMPTS_MAX = 20;

    /** Copies the list. */
    public Run {
        attempts = List.copyOf(attempts.subList(Math.max(0, attempts.size() - ATTEMPTS_MAX), attempts.size()));
        env = env.isEmpty() ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(env));
    }

    /** A new run, which has not started. */
    public static Run created(
            String job, String id, @Nullable Nominal nominal, Instant now, @Nullable Instant readyAt) {
        return new Run(job, id, nominal, now, readyAt, List.of(), null, null, null, Map.of());
    }

    /** Its latest task, unless that has ended. */
    public Optional<Attempt> task() {
        return attempts.isEmpty() || !attempts.get(attempts.size() - 1).isLive()
                ? Optional.empty()
                : Optional.of(attempts.get(attempts.size() - 1));
    }

    /** Whether it waits for other runs of the job to end. */
    public boolean isWaiting() {
        return end == null && readyAt == null;
    }

    /** Whether it waits for resources, or for its next attempt. */
    public boolean needsTask() {
        return end == null && readyAt != null && task().isEmpty();
    }

    /** How often it had to make room, and why the last time; empty if it never had to. */
    public String preemptions() {
        List<Attempt> all = attempts.stream()
                .filter(task -> task.preempted() && task.state() != TaskState.TASK_FINISHED)
                .toList();
        return all.isEmpty()
                ? ""
                : "interrupted " + (all.size() == 1 ? "once" : all.size() + " times, last") + " on "
                        + all.get(all.size() - 1).host() + ": "
                        + all.get(all.size() - 1).message();
    }

    /** Its state in the words of Metronome. */
    public String status() {
        if (end != null) {
            return end.outcome.name();
        }
        if (attempts.isEmpty()) {
            return "INITIAL";
        }
        return task().filter(task -> task.startedAt() != null).isPresent() ? "ACTIVE" : "STARTING";
    }

    /** A copy that may be launched from {@code time} on. */
    public Run readyAt(Instant time) {
        return new Run(job, id, nominal, createdAt, time, attempts, stopping, end, given, env);
    }

    /** A copy with a new task. */
    public Run with(Attempt task) {
        List<Attempt> all = new ArrayList<>(attempts);
        all.add(task);
        return new Run(job, id, nominal, createdAt, readyAt, all, stopping, end, given, env);
    }

    /** A copy with a new state of its latest task. */
    public Run withTask(Attempt changed) {
        List<Attempt> all = new ArrayList<>(attempts);
        all.set(all.size() - 1, changed);
        return new Run(job, id, nominal, createdAt, readyAt, all, stopping, end, given, env);
    }

    /** A copy whose task is being killed. */
    public Run stopping(String why) {
        return new Run(job, id, nominal, createdAt, readyAt, attempts, why, end, given, env);
    }

    /** A copy that has ended. */
    public Run ended(Outcome outcome, Instant now, String reason) {
        return new Run(
                job,
                id,
                nominal,
                createdAt,
                readyAt,
                attempts,
                stopping,
                new End(outcome, now, reason),
                given,
                Map.of());
    }

    /** A copy for this interval, with these variables. */
    public Run about(@Nullable Interval interval, Map<String, String> variables) {
        return new Run(job, id, nominal, createdAt, readyAt, attempts, stopping, end, interval, variables);
    }

    /** Its interval, by its schedule or otherwise. */
    public Optional<Interval> interval() {
        return Optional.ofNullable(nominal == null ? given : new Interval(nominal.before, nominal.time));
    }
}
