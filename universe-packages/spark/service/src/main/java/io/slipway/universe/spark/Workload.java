package io.slipway.universe.spark;

import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.universe.framework.Capacity;
import io.slipway.universe.framework.Framework;
import io.slipway.universe.framework.PendingTask;
import io.slipway.universe.framework.Sharing;
import io.slipway.universe.framework.Size;
import io.slipway.universe.framework.TaskReport;
import io.slipway.universe.spark.application.ApplicationView;
import io.slipway.universe.spark.application.Applications;
import io.slipway.universe.spark.application.Executor;
import io.slipway.universe.spark.application.PendingExecutor;
import io.slipway.universe.spark.application.Profile;
import io.slipway.universe.spark.driver.Driver;
import io.slipway.universe.spark.driver.DriverSize;
import io.slipway.universe.spark.driver.Drivers;
import io.slipway.universe.spark.driver.Submission;
import io.slipway.universe.spark.task.DriverTask;
import io.slipway.universe.spark.task.ExecutorTask;
import io.slipway.universe.spark.task.ServiceAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Drivers and executors together, as tasks of one framework. Without IO. Owner thread only. */
final class Workload {
    private final Applications applications;
    private final Drivers drivers;
    private final ServiceAddress service;
    private final Sharing defaults;
    private Capacity capacity = Capacity.UNKNOWN;

    Workload(SavedState saved, ServiceAddress service, long nowMs, String taskPrefix, Sharing defaults) {
        this.defaults = defaults;
        this.applications = new Applications(saved.applications(), nowMs, taskPrefix, defaults);
        this.drivers = new Drivers(saved.drivers(), taskPrefix, defaults);
        this.service = service;
    }

    Applications applications() {
        return applications;
    }

    Drivers drivers() {
        return drivers;
    }

    SavedState saved(@Nullable String framework) {
        return new SavedState(SavedState.VERSION, framework, applications.saved(), drivers.all());
    }

    /** Takes over what is known of the cluster's machines. */
    void capacity(Capacity now) {
        capacity = now;
        applications.cluster(now.cpus());
    }

    /**
     * Adds a driver.
     *
     * @throws IllegalArgumentException if it is invalid, or no agent is large enough for it or its executors
     */
    Driver submit(String id, Submission submission, long nowMs) {
        Map<String, String> attributes = Attributes.parse(submission.properties(), Attributes.DRIVER);
        DriverSize size = DriverSize.of(submission.properties());
        refuseTooLarge("the driver", pending("driver", size, attributes));
        Profile executor = ExecutorSize.of(submission.properties());
        refuseTooLarge(
                "an executor",
                pending("executor", executor, Attributes.parse(submission.properties(), Attributes.EXECUTOR)));
        DriverTask.check(submission);
        return drivers.submit(id, submission, nowMs);
    }

    private void refuseTooLarge(String what, PendingTask task) {
        if (capacity.isTooLarge(task)) {
            throw new IllegalArgumentException(what + " " + capacity.explain(task));
        }
    }

    private PendingTask pending(String key, DriverSize size, Map<String, String> attributes) {
        return new PendingTask(key, new Size(size.cpus(), size.memoryMb(), 0), attributes, ExecutorTask.jdk(service));
    }

    private PendingTask pending(String key, Profile profile, Map<String, String> attributes) {
        return new PendingTask(
                key, new Size(profile.cores(), profile.memoryMb(), 0), attributes, ExecutorTask.jdk(service));
    }

    private PendingTask pending(Driver driver) {
        return pending(
                        driver.id(),
                        driver.size(),
                        Attributes.parse(driver.submission().properties(), Attributes.DRIVER))
                .of(driver.id(), drivers.sharing(driver));
    }

    private PendingTask pending(PendingExecutor executor) {
        return pending(
                        executor.key(),
                        executor.profile(),
                        executor.application().attributes())
                .of(executor.workload(), executor.application().sharing(defaults));
    }

    /**
     * Handles the passing of time, and explains what waits.
     *
     * @param master what the master says about a workload
     */
    void advance(long nowMs, Function<String, Optional<String>> master) {
        Function<PendingTask, String> why = task -> capacity.isTooLarge(task)
                ? capacity.explain(task)
                : master.apply(task.workload()).orElseGet(() -> capacity.explain(task));
        HistoryServer.keep(drivers, service.history(), nowMs);
        applications.expire(nowMs);
        applications.explain(executor -> why.apply(pending(executor)), nowMs);
        List<Driver> next = nextDrivers(nowMs);
        for (Driver driver : drivers.waiting(nowMs)) {
            drivers.explain(
                    driver.id(),
                    next.contains(driver)
                            ? why.apply(pending(driver))
                            : "waits for another driver to end: drivers use at most half of the cluster, so that there"
                                    + " is room for executors");
        }
    }

    private List<Driver> nextDrivers(long nowMs) {
        long memory = capacity.machines().stream()
                .mapToLong(machine -> machine.total().memoryMb())
                .sum();
        return drivers.pending(capacity.cpus() / 2, memory / 2, nowMs);
    }

    /** The tasks to launch: executors first, because their drivers wait for them. */
    List<PendingTask> pending(long nowMs) {
        List<PendingTask> pending = new ArrayList<>();
        applications.pending(nowMs).forEach(executor -> pending.add(pending(executor)));
        nextDrivers(nowMs).forEach(driver -> pending.add(pending(driver)));
        return pending;
    }

    List<TaskInfo> launch(Offer offer, List<Framework.Launch> launches, long nowMs) {
        String agent = offer.agentId().value();
        List<PendingExecutor> executors = applications.pending(nowMs);
        List<TaskInfo> tasks = new ArrayList<>();
        for (Framework.Launch launch : launches) {
            String key = launch.task().key();
            Optional<PendingExecutor> pending =
                    executors.stream().filter(one -> one.key().equals(key)).findFirst();
            if (pending.isPresent()) {
                Executor executor = applications.launch(pending.get(), agent, offer.hostname(), nowMs);
                tasks.add(launch.labelled(
                        ExecutorTask.of(service, pending.get().application(), executor, offer, launch.resources())));
            } else if (drivers.find(key).isPresent()) {
                Driver driver = drivers.launch(key, agent, offer.hostname(), nowMs);
                tasks.add(launch.labelled(DriverTask.of(service, driver, offer, launch.resources())));
            }
        }
        return tasks;
    }

    /** The tasks that the cluster should know. */
    List<String> tasks() {
        List<String> tasks = new ArrayList<>(applications.tasks());
        tasks.addAll(drivers.tasks());
        return tasks;
    }

    /** Drivers stay, because an application would lose all its work with its driver. */
    Call.PreemptionTerms terms() {
        return new Call.PreemptionTerms(
                Set.of(), Map.of(), drivers.tasks().stream().map(TaskId::new).collect(Collectors.toSet()), Map.of());
    }

    Set<String> toKill() {
        Set<String> tasks = new HashSet<>(applications.released());
        tasks.addAll(drivers.killed());
        return tasks;
    }

    /** Whether nobody has asked for the end of this task. */
    boolean isUnexpectedEnd(String task) {
        return tasks().contains(task) && !toKill().contains(task);
    }

    /** @param reason why it has failed; empty if it has not */
    void task(TaskReport report, String reason, long nowMs) {
        Optional<Driver> driver = drivers.byTask(report.task());
        if (driver.isPresent()) {
            if (report.cause() == TaskReport.Cause.REFUSED) {
                drivers.refuse(driver.get(), report.message(), nowMs);
            } else if (report.cause() == TaskReport.Cause.DROPPED
                    && driver.get().state() == Driver.State.STARTING
                    && !driver.get().killed()) {
                drivers.dropped(driver.get(), report.message(), nowMs);
            } else if (report.state() == TaskReport.State.RUNNING) {
                drivers.running(driver.get(), nowMs);
            } else if (report.state() == TaskReport.State.ENDED) {
                drivers.ended(driver.get(), report.exitCode(), reason, nowMs);
                applications.driverEnded(driver.get().id(), nowMs);
            }
        } else if (report.cause() == TaskReport.Cause.REFUSED) {
            applications.refuse(report.task(), report.message(), nowMs);
        } else if (report.cause() == TaskReport.Cause.PREEMPTED) {
            applications.preempt(report.task(), report.state() == TaskReport.State.ENDED, report.message(), nowMs);
        } else {
            executor(report, reason, nowMs);
        }
    }

    private void executor(TaskReport report, String reason, long nowMs) {
        Executor.State state = switch (report.state()) {
            case STARTING -> Executor.State.STARTING;
            case RUNNING ->
                report.cause() == TaskReport.Cause.DRAINED ? Executor.State.DRAINING : Executor.State.RUNNING;
            case UNREACHABLE -> Executor.State.UNREACHABLE;
            case ENDED -> Executor.State.ENDED;
        };
        String message = reason.isEmpty() ? report.message() : reason;
        boolean unused = applications.task(report.task(), state, report.exitCode(), message, nowMs);
    }

    Optional<String> agentOf(String task) {
        Optional<String> driver = drivers.all().stream()
                .filter(one -> one.task().equals(task))
                .map(Driver::agent)
                .findFirst();
        return driver.isPresent()
                ? driver
                : applications.views().stream()
                        .flatMap(view -> view.executors().stream())
                        .filter(one -> one.task().equals(task))
                        .map(Executor::agent)
                        .findFirst();
    }

    /** The latest task of a driver, or the task of an executor; {@code id} is a driver's or an application's. */
    Optional<String> taskOf(String id, Optional<Integer> executor) {
        if (executor.isEmpty()) {
            return drivers.find(id).map(Driver::task).filter(task -> !task.isEmpty());
        }
        return applications.views().stream()
                .filter(view ->
                        view.spec().id().equals(id) || view.spec().submission().equals(id))
                .sorted(Comparator.comparingLong(ApplicationView::startedMs).reversed())
                .flatMap(view -> view.executors().stream())
                .filter(one -> one.id() == executor.get())
                .map(Executor::task)
                .findFirst();
    }
}
