package io.slipway.agent.task;

import io.slipway.agent.container.ContainerExit;
import io.slipway.mesosapi.HealthReport;
import io.slipway.mesosapi.KillPolicy;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state machine of one task. Pure; owned by one loop. Each method is an event and returns the actions to take, in
 * order.
 *
 * <p>Phases: STAGING, PREPARING, AWAITING_SECRETS, FETCHING, AWAITING_GROUP, STARTING, RUNNING, ENDED. A task goes
 * through them in this order, without AWAITING_SECRETS if it has no secrets, without FETCHING if there is nothing to
 * fetch, and without AWAITING_GROUP if it is not one of a group. It can go to ENDED from each of them: when it fails or
 * is killed, and from RUNNING when it exits. A kill takes effect:
 *
 * <ul>
 *   <li>during PREPARING and FETCHING, when that work has stopped
 *   <li>during AWAITING_SECRETS and AWAITING_GROUP, at once
 *   <li>during STARTING, when the container runs
 *   <li>during RUNNING, when the container has ended
 * </ul>
 *
 * <p>A task with an executor goes from PREPARING to DELEGATED, where its executor reports its states. A task that the
 * agent restarts goes from RUNNING back to STARTING. While a task loads a dump it is RUNNING here, and still starting
 * for its framework.
 */
final class TaskMachine {
    /** See {@link TaskMachine}. */
    enum Phase {
        STAGING,
        PREPARING,
        AWAITING_SECRETS,
        FETCHING,
        AWAITING_GROUP,
        STARTING,
        RUNNING,
        DELEGATED,
        ENDED
    }

    private static final Duration PROGRESS_PERIOD = Duration.ofSeconds(1);

    private final boolean hasSecrets;
    private final boolean hasFiles;
    private final boolean reportsKilling;
    private boolean awaitsGroup;
    private Phase phase = Phase.STAGING;
    private @Nullable Duration killGrace;
    private @Nullable HealthReport health;
    private boolean unhealthy;
    private boolean killedOnlyByCheck;
    private TaskAction.@Nullable ReportRestart restart;
    private @Nullable Instant lastProgress;
    private String warning = "";
    private String hold = "";
    private boolean loading;
    private @Nullable String eviction;
    private @Nullable String overDisk;

    /**
     * @param hasSecrets whether it needs secrets from the master
     * @param hasFiles whether it has files or an image to fetch
     * @param reportsKilling whether the framework understands TASK_KILLING
     * @param awaitsGroup whether it starts only together with other tasks
     */
    TaskMachine(boolean hasSecrets, boolean hasFiles, boolean reportsKilling, boolean awaitsGroup) {
        this.hasSecrets = hasSecrets;
        this.hasFiles = hasFiles;
        this.reportsKilling = reportsKilling;
        this.awaitsGroup = awaitsGroup;
    }

    Phase phase() {
        return phase;
    }

    boolean killing() {
        return killGrace != null;
    }

    /** The latest result of the health check; null before the first. */
    @Nullable
    HealthReport health() {
        return health;
    }

    /** The task is to be started. */
    List<TaskAction> start() {
        phase = Phase.PREPARING;
        return List.of(new TaskAction.Prepare());
    }

    /**
     * The agent was restarted before the task had a container. The other tasks of its group may run already, so it does
     * not wait for them.
     */
    List<TaskAction> startAgain() {
        awaitsGroup = false;
        return start();
    }

    /**
     * The agent was restarted and has found the task's container, running or ended.
     *
     * @param reportedRunning whether the framework knows that the task runs
     * @param killing whether it was being killed
     * @param grace for the kill
     * @param before the latest result of the health check; null when there was none
     */
    List<TaskAction> recovered(
            boolean reportedRunning, boolean killing, Duration grace, @Nullable HealthReport before) {
        phase = Phase.RUNNING;
        health = before;
        List<TaskAction> actions = new ArrayList<>();
        if (!reportedRunning) {
            actions.add(report(TaskState.TASK_RUNNING, null, "", true));
        }
        actions.add(new TaskAction.StartChecks());
        if (killing || killGrace != null) { // it may have been killed again while the agent looked for the container
            Duration remaining = killGrace == null ? grace : killGrace;
            killGrace = remaining;
            actions.add(new TaskAction.Stop(remaining));
        }
        return actions;
    }

    /** Its sandbox has been created. */
    List<TaskAction> prepared() {
        if (killGrace != null) {
            return killedBeforeStart();
        }
        if (hasSecrets) {
            phase = Phase.AWAITING_SECRETS;
            return List.of(new TaskAction.RequestSecrets());
        }
        return fetchOrLaunch();
    }

    /** It is saved, or was recovered, and has an executor. */
    List<TaskAction> delegated() {
        if (killGrace != null) {
            return killedBeforeStart();
        }
        phase = Phase.DELEGATED;
        return List.of(new TaskAction.Delegate());
    }

    /** Its executor has reported its end. */
    void endedByExecutor() {
        phase = Phase.ENDED;
    }

    /** Its executor will not report its end. */
    List<TaskAction> endedWithoutExecutor(Reason reason, String message) {
        phase = Phase.ENDED;
        if (overDisk != null) {
            return List.of(report(TaskState.TASK_FAILED, Reason.REASON_CONTAINER_LIMITATION_DISK, overDisk, true));
        }
        return List.of(
                report(killGrace == null ? TaskState.TASK_FAILED : TaskState.TASK_KILLED, reason, message, true));
    }

    /** Whatever ends it from now on counts as a kill. */
    void markKilled() {
        killGrace = Duration.ZERO;
    }

    /** The kill that follows is an eviction. */
    void markEvicted(String message) {
        eviction = message;
    }

    /** The message for a report of this state if an eviction is its cause; else null. */
    @Nullable
    String eviction(TaskState state) {
        return state == TaskState.TASK_KILLING || state == TaskState.TASK_KILLED ? eviction : null;
    }

    /** It is to be killed because of its disk, which counts as a failure. An earlier kill keeps its cause. */
    List<TaskAction> exceededDisk(String message, Duration grace) {
        if (killGrace == null && phase != Phase.ENDED) {
            overDisk = message;
        }
        return killGrace != null && killGrace.compareTo(grace) <= 0 ? List.of() : kill(grace);
    }

    /** Why it is killed because of its disk; else null. */
    @Nullable
    String overDisk() {
        return overDisk;
    }

    /** Null unless it is being killed. */
    @Nullable
    Duration killGrace() {
        return killGrace;
    }

    /** The master has sent its secrets. */
    List<TaskAction> secretsReceived() {
        return phase == Phase.AWAITING_SECRETS ? fetchOrLaunch() : List.of();
    }

    private List<TaskAction> fetchOrLaunch() {
        if (!hasFiles) {
            return launch();
        }
        phase = Phase.FETCHING;
        return List.of(new TaskAction.Fetch());
    }

    private List<TaskAction> launch() {
        phase = awaitsGroup ? Phase.AWAITING_GROUP : Phase.STARTING;
        return List.of(awaitsGroup ? new TaskAction.AwaitGroup() : new TaskAction.Launch());
    }

    /** All tasks of its group can be started. */
    List<TaskAction> groupReady() {
        if (phase != Phase.AWAITING_GROUP) {
            return List.of();
        }
        phase = Phase.STARTING;
        return List.of(new TaskAction.Launch());
    }

    /** The fetch has made progress. The framework gets at most one report of that per second. */
    List<TaskAction> progress(String message, Instant now) {
        boolean tooSoon = lastProgress != null && now.isBefore(lastProgress.plus(PROGRESS_PERIOD));
        if (phase != Phase.FETCHING || killGrace != null || tooSoon) {
            return List.of();
        }
        lastProgress = now;
        return List.of(report(TaskState.TASK_STARTING, null, message, false));
    }

    /** Its files have been fetched. */
    List<TaskAction> fetched() {
        if (killGrace != null) {
            return killedBeforeStart();
        }
        return launch();
    }

    /** It could not be prepared, fetched or started. */
    List<TaskAction> failed(@Nullable Reason reason, String message) {
        if (killGrace != null) {
            return killedBeforeStart();
        }
        phase = Phase.ENDED;
        return List.of(report(TaskState.TASK_FAILED, reason, message, true));
    }

    /** Its description is invalid, so a retry would fail too. */
    List<TaskAction> invalid(String message) {
        phase = Phase.ENDED;
        return List.of(report(TaskState.TASK_ERROR, Reason.REASON_TASK_INVALID, message, true));
    }

    /** It does not count as running yet, for this reason. Each is reported once. */
    List<TaskAction> held(String reason) {
        if (phase == Phase.ENDED || killGrace != null || reason.equals(hold)) {
            return List.of();
        }
        hold = reason;
        return List.of(report(TaskState.TASK_STARTING, null, reason, true));
    }

    /** Its container runs, and has to load a dump before it is {@link #launched}. */
    List<TaskAction> loading() {
        phase = Phase.RUNNING;
        loading = true;
        return killGrace == null ? List.of() : List.of(new TaskAction.Stop(killGrace));
    }

    boolean isLoading() {
        return loading && phase == Phase.RUNNING;
    }

    /** Its container runs. */
    List<TaskAction> launched() {
        phase = Phase.RUNNING;
        loading = false;
        if (killGrace != null) {
            return List.of(new TaskAction.Stop(killGrace));
        }
        TaskAction report = restart == null ? report(TaskState.TASK_RUNNING, null, "", true) : restart;
        return List.of(report, new TaskAction.StartChecks());
    }

    /** Whether nobody has ordered its end. */
    boolean isWanted() {
        return killGrace == null || killedOnlyByCheck;
    }

    /** Its container has ended, and is to be started again. It counts as unhealthy until a check succeeds. */
    List<TaskAction> restart(ContainerExit exit, Instant now) {
        String cause = lastReport(exit, ExitMessage.of(exit)).message();
        restart = new TaskAction.ReportRestart(exit, cause);
        phase = Phase.STARTING;
        killGrace = null;
        unhealthy = false;
        killedOnlyByCheck = false;
        health = health == null ? null : new HealthReport(false, 0, null, null, now, cause);
        return List.of(new TaskAction.Relaunch());
    }

    /** It is to be killed. A second kill can shorten the grace, not extend it. */
    List<TaskAction> kill(Duration grace) {
        if (phase == Phase.ENDED) {
            return List.of();
        }
        killedOnlyByCheck = false;
        boolean first = killGrace == null;
        Duration shortest = killGrace == null || grace.compareTo(killGrace) < 0 ? grace : killGrace;
        killGrace = shortest;
        List<TaskAction> actions = new ArrayList<>();
        if (first) {
            actions.add(new TaskAction.StopChecks());
            if (reportsKilling && phase == Phase.RUNNING && !unhealthy && overDisk == null) {
                actions.add(report(TaskState.TASK_KILLING, null, "stopping, grace period " + seconds(grace), true));
            }
        }
        switch (phase) {
            case AWAITING_SECRETS, AWAITING_GROUP -> actions.addAll(killedBeforeStart());
            case FETCHING -> actions.add(new TaskAction.CancelFetch());
            case RUNNING, DELEGATED -> actions.add(new TaskAction.Stop(shortest));
            default -> {} // the step that runs sees the kill when it ends
        }
        return List.copyOf(actions);
    }

    /** Its health or the number of failed checks has changed. */
    List<TaskAction> health(HealthReport report) {
        health = report;
        if (phase != Phase.RUNNING || killGrace != null) {
            return List.of();
        }
        return List.of(
                report(TaskState.TASK_RUNNING, Reason.REASON_TASK_HEALTH_CHECK_STATUS_UPDATED, describe(report), true));
    }

    /** The result of its check or its readiness check has changed. */
    List<TaskAction> checked(String words) {
        return phase != Phase.RUNNING || killGrace != null
                ? List.of()
                : List.of(report(TaskState.TASK_RUNNING, Reason.REASON_TASK_CHECK_STATUS_UPDATED, words, true));
    }

    /** Its health check has reached the maximum number of consecutive failures. */
    List<TaskAction> unhealthy(HealthReport report, KillPolicy policy) {
        health = report;
        if (phase != Phase.RUNNING || killGrace != null) {
            return List.of();
        }
        unhealthy = true;
        List<TaskAction> actions = new ArrayList<>();
        actions.add(
                report(TaskState.TASK_RUNNING, Reason.REASON_TASK_HEALTH_CHECK_STATUS_UPDATED, describe(report), true));
        actions.addAll(kill(policy.grace()));
        killedOnlyByCheck = true;
        return List.copyOf(actions);
    }

    /** Its container has a problem that does not end the task. Each is reported once. */
    List<TaskAction> warned(String message) {
        if (phase != Phase.RUNNING || message.equals(warning)) {
            return List.of();
        }
        warning = message;
        TaskState state = killGrace != null && reportsKilling ? TaskState.TASK_KILLING : TaskState.TASK_RUNNING;
        return List.of(report(
                loading && state == TaskState.TASK_RUNNING ? TaskState.TASK_STARTING : state, null, message, true));
    }

    /** Its container has ended. */
    List<TaskAction> exited(ContainerExit exit) {
        phase = Phase.ENDED;
        return List.of(new TaskAction.StopChecks(), lastReport(exit, ExitMessage.of(exit)));
    }

    /** As {@link #exited}. On a machine out of memory the kernel kills borrowers first: that is an eviction. */
    List<TaskAction> borrowerExited(ContainerExit exit) {
        if (killGrace == null
                && exit.outOfMemory() != null
                && exit.outOfMemory().ofMachine()) {
            markEvicted("Evicted by the kernel, because the machine had no memory left");
            markKilled();
        }
        return exited(exit);
    }

    /** Its container ended with the machine, and how it ended is not known. */
    List<TaskAction> gone(String message) {
        phase = Phase.ENDED;
        return List.of(
                new TaskAction.StopChecks(), report(TaskState.TASK_GONE, Reason.REASON_AGENT_RESTARTED, message, true));
    }

    private TaskAction.Report lastReport(ContainerExit exit, String message) {
        @Nullable HealthReport last = health;
        if (overDisk != null) {
            return end(TaskState.TASK_FAILED, Reason.REASON_CONTAINER_LIMITATION_DISK, overDisk, exit);
        }
        if (unhealthy && last != null) {
            return end(
                    TaskState.TASK_FAILED,
                    Reason.REASON_TASK_HEALTH_CHECK_STATUS_UPDATED,
                    describe(last) + "; the task was killed: " + message,
                    exit);
        }
        if (killGrace != null) {
            return end(TaskState.TASK_KILLED, null, "killed: " + message, exit);
        }
        if (exit.outOfMemory() != null) {
            return end(TaskState.TASK_FAILED, Reason.REASON_CONTAINER_LIMITATION_MEMORY, message, exit);
        }
        if (loading) {
            return end(
                    TaskState.TASK_FAILED,
                    Reason.REASON_COMMAND_EXECUTOR_FAILED,
                    "it ended before backup.restore had loaded its data: " + message,
                    exit);
        }
        if (exit.code() == null) {
            return end(TaskState.TASK_FAILED, Reason.REASON_EXECUTOR_TERMINATED, message, exit);
        }
        return exit.code() == 0
                ? end(TaskState.TASK_FINISHED, null, message, exit)
                : end(TaskState.TASK_FAILED, Reason.REASON_COMMAND_EXECUTOR_FAILED, message, exit);
    }

    private TaskAction.Report end(TaskState state, @Nullable Reason reason, String message, ContainerExit exit) {
        return withEviction(new TaskAction.Report(state, reason, message, exit.code(), health, true));
    }

    private List<TaskAction> killedBeforeStart() {
        phase = Phase.ENDED;
        return List.of(report(
                TaskState.TASK_KILLED, Reason.REASON_TASK_KILLED_DURING_LAUNCH, "killed before it started", true));
    }

    private TaskAction.Report report(TaskState state, @Nullable Reason reason, String message, boolean acknowledged) {
        return withEviction(new TaskAction.Report(state, reason, message, null, health, acknowledged));
    }

    private TaskAction.Report withEviction(TaskAction.Report report) {
        String message = eviction(report.state());
        return message == null
                ? report
                : new TaskAction.Report(
                        report.state(), Reason.REASON_CONTAINER_PREEMPTED, message, report.exitCode(), health, true);
    }

    private static String describe(HealthReport report) {
        if (report.alive()) {
            return "the health check succeeds";
        }
        return "the health check failed " + report.consecutiveFailures()
                + (report.consecutiveFailures() == 1 ? " time" : " times in a row") + ", last: "
                + report.lastFailureCause();
    }

    private static String seconds(Duration duration) {
        if (duration.toHours() > 0 && duration.equals(Duration.ofHours(duration.toHours()))) {
            return duration.toHours() + " h";
        }
        return duration.toMillis() % 1000 == 0 ? duration.toSeconds() + " s" : duration.toMillis() + " ms";
    }
}
