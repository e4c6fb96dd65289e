package io.slipway.jobs.decision;

import io.slipway.jobs.state.Attempt;
import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.JobsRecord;
import io.slipway.jobs.state.JobsState;
import io.slipway.jobs.state.Run;
import io.slipway.mesosapi.Call;
import io.slipway.replication.Decision;
import io.slipway.runtime.id.Ids;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntUnaryOperator;

/** Collects the records and effects of one decision. Later steps see the changes of earlier ones. Not thread-safe. */
public final class Changes {
    private static final String LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
    private static final int RANDOM_LETTERS = 5;
    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("yyyyMMddHHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final List<JobsRecord> records = new ArrayList<>();
    private final List<Effect> effects = new ArrayList<>();
    private final Instant now;
    private final Ids ids;
    private JobsState state;

    /** Starts with {@code state}. */
    public Changes(JobsState state, Instant now, Ids ids) {
        this.state = state;
        this.now = now;
        this.ids = ids;
    }

    /** The state with all changes so far. */
    public JobsState state() {
        return state;
    }

    /** The time of the decision. */
    public Instant now() {
        return now;
    }

    Optional<JobEntry> job(String id) {
        return Optional.ofNullable(state.jobs().get(id));
    }

    /** Adds a record. */
    public void record(JobsRecord record) {
        records.add(record);
        state = state.apply(record);
    }

    void put(Run run) {
        record(new JobsRecord.RunPut(run));
    }

    /** Sends a call when the decision is durable. */
    public void send(Call call) {
        effects.add(new Effect.Send(call));
    }

    /** Asks the master for the states of these tasks. */
    public void reconcile(List<Attempt> tasks) {
        send(new Call.Reconcile(tasks.stream()
                .map(task -> new Call.TaskRef(task.taskId(), task.agentId()))
                .toList()));
    }

    /** Asks the master for the states of all tasks that it knows, also of runs that were removed. */
    public void reconcileAll() {
        send(new Call.Reconcile(List.of()));
    }

    void effect(Effect effect) {
        effects.add(effect);
    }

    /** A new id for a run without a nominal time, as in Metronome: the time and five random letters. */
    String newRunId() {
        return runId(letters(i -> ids.random().nextInt(LETTERS.length())));
    }

    String runId(String letters) {
        return SECONDS.format(now) + letters;
    }

    /** @param number any that is not negative, for the letter at an index */
    static String letters(IntUnaryOperator number) {
        StringBuilder letters = new StringBuilder();
        for (int i = 0; i < RANDOM_LETTERS; i++) {
            letters.append(LETTERS.charAt(number.applyAsInt(i) % LETTERS.length()));
        }
        return letters.toString();
    }

    /** The decision. */
    public <T> Decision<JobsRecord, Effect, T> decide(T reply) {
        return new Decision<>(records, effects, reply);
    }
}
