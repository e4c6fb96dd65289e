package io.slipway.jobs;

import io.slipway.jobs.decision.Changes;
import io.slipway.jobs.decision.Operations;
import io.slipway.jobs.decision.RestoredRuns;
import io.slipway.jobs.state.JobsState;
import io.slipway.jobs.state.Run;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.Survivors;
import io.slipway.mesosapi.TaskId;
import io.slipway.placement.VolumeGuests;
import io.slipway.replication.Decision;
import io.slipway.replication.ReplicatedLog;
import io.slipway.runtime.codes.WaitReason;
import io.slipway.runtime.codes.Warning;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.UnitHealth;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Runs jobs on offers of a Mesos master, as a framework of its own. Its state is in the log, so each nominal time of a
 * schedule gets exactly one run, whichever master leads. Thread-safe.
 */
public final class Jobs implements AutoCloseable {
    /** The name under which it joins the log. */
    public static final String LOG_NAME = "jobs";

    private final Engine engine;
    private volatile Predicate<String> hasSecret = path -> true;
    private volatile Function<RunSpec, CompletableFuture<List<Warning>>> images =
            job -> CompletableFuture.completedFuture(List.of());

    private Jobs(Engine engine) {
        this.engine = engine;
    }

    /**
     * Joins the log, which must not have been started.
     *
     * @param context its loop owns the state of the jobs
     */
    public static Jobs start(JobsConfig config, ComponentContext context, ReplicatedLog log, SchedulerGateway gateway) {
        return new Jobs(new Engine(config, context, log, gateway));
    }

    /**
     * All jobs, as the leader has them.
     *
     * @return fails with {@link io.slipway.replication.NotLeadingException} on a follower
     */
    public CompletableFuture<JobsState> read() {
        return engine.submit(changes -> Decision.reply(changes.state()));
    }

    /**
     * Changes jobs. Completes when the change is durable.
     *
     * @return fails with {@link io.slipway.marathonapi.ApiError} if the change is refused, and like {@link #read}
     */
    public <T> CompletableFuture<T> change(Function<Operations, T> operation) {
        return engine.submit((Changes changes) -> {
            T reply = operation.apply(new Operations(changes));
            return changes.decide(reply);
        });
    }

    /** All jobs, as far as this master knows them now. */
    public JobsState known() {
        return engine.state();
    }

    /** Why a run has not been launched yet; empty if it has, or if the reason is not known. */
    public String waitReason(Run run) {
        return engine.waitReason(run);
    }

    /** The same with its code. */
    public Optional<WaitReason> waitsFor(Run run) {
        return engine.waitsFor(run);
    }

    /** The path of a task's sandbox on its agent; empty before the first subscription at the master. */
    public Optional<String> sandbox(TaskId task) {
        return engine.frameworkId()
                .map(framework -> "/framework/" + framework.value() + "/executor/" + task.value() + "/latest");
    }

    /** For the scheduler, which has the named volumes that jobs mount. */
    public VolumeGuests volumes() {
        return engine.volumes();
    }

    /** How it finds out whether the secrets that a definition names exist. */
    public void findSecretsWith(Predicate<String> exists) {
        hasSecret = exists;
    }

    public boolean hasSecret(String path) {
        return hasSecret.test(path);
    }

    /** How it finds the images of a definition that cannot be resolved. */
    public void findImagesWith(Function<RunSpec, CompletableFuture<List<Warning>>> check) {
        images = check;
    }

    public CompletableFuture<List<Warning>> checkImages(RunSpec job) {
        return images.apply(job);
    }

    /** The component's health. */
    public UnitHealth health() {
        return engine.health();
    }

    /** Disconnects from the master; tasks continue. */
    @Override
    public void close() {
        engine.close();
    }

    /**
     * Starts and stops nothing until {@link #resume}. Call it before a log starts that was restored from a backup.
     *
     * @param repeat whether times between the backup and {@code restoredAt} count as missed, instead of being skipped
     */
    public void hold(Instant restoredAt, boolean repeat) {
        engine.hold(new RestoredRuns(restoredAt, repeat));
    }

    /** Takes over the runs that agents have, while held. Returns how that differs from the backup, in sentences. */
    public CompletableFuture<List<String>> adopt(Survivors survivors) {
        return engine.adopt(survivors);
    }

    /** Ends {@link #hold}. */
    public void resume() {
        engine.resume();
    }
}
