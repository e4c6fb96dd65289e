package io.slipway.universe.spark.driver;

import io.slipway.mesosapi.TaskPriority;
import io.slipway.universe.framework.Sharing;
import io.slipway.universe.spark.application.Claim;
import io.slipway.universe.spark.driver.Driver.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All submitted drivers. A supervised driver that fails or is lost is launched again, after a pause that grows up to a
 * minute. Owner thread only.
 */
public final class Drivers {
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");
    private static final int WAITING_MAX = 1000;
    private static final int ENDED_KEPT = 200;
    private static final long FIRST_PAUSE_MS = 1000;
    private static final long LONGEST_PAUSE_MS = 60_000;

    private final Map<String, Driver> drivers = new LinkedHashMap<>();

    private final String taskPrefix;
    private final Sharing defaults;

    /** Continues with the drivers of an earlier run. */
    public Drivers(List<Driver> saved, String taskPrefix, Sharing defaults) {
        this.taskPrefix = taskPrefix;
        this.defaults = defaults;
        saved.forEach(driver -> drivers.put(driver.id(), driver));
    }

    /**
     * Adds a driver.
     *
     * @throws IllegalArgumentException if the submission is invalid, or too many drivers wait
     */
    public Driver submit(String id, Submission submission, long nowMs) {
        long waiting = drivers.values().stream()
                .filter(driver -> driver.state() == State.SUBMITTED)
                .count();
        if (waiting >= WAITING_MAX) {
            throw new IllegalArgumentException(
                    waiting + " drivers wait already, no more are accepted; try again later");
        }
        if (submission.mainClass().isBlank()) {
            throw new IllegalArgumentException(
                    "the submission has no main class; name it with --class, or in the manifest of the jar");
        }
        Claim unused = Claim.of(submission.properties());
        DriverSize size = DriverSize.of(submission.properties());
        Driver driver =
                new Driver(id, submission, size, State.SUBMITTED, 0, "", "", "", false, nowMs, nowMs, 0, null, "");
        drivers.put(id, driver);
        forgetOld();
        return driver;
    }

    private void forgetOld() {
        List<Driver> ended = drivers.values().stream()
                .filter(driver -> driver.state().terminal())
                .sorted(Comparator.comparingLong(Driver::sinceMs))
                .toList();
        ended.subList(0, Math.max(0, ended.size() - ENDED_KEPT)).forEach(driver -> drivers.remove(driver.id()));
    }

    /** The driver with this id. */
    public Optional<Driver> find(String id) {
        return Optional.ofNullable(drivers.get(id));
    }

    /** All, oldest first. */
    public List<Driver> all() {
        return List.copyOf(drivers.values());
    }

    /**
     * The drivers to launch, in the order of {@link #waiting}. All drivers together get a limited part of the cluster,
     * so that there is room for their executors; one driver is always allowed.
     *
     * @param cpus the limit for CPUs
     * @param memoryMb the limit for memory
     */
    public List<Driver> pending(double cpus, long memoryMb, long nowMs) {
        double usedCpus = 0;
        long usedMb = 0;
        for (Driver driver : drivers.values()) {
            usedCpus += driver.state().active() ? driver.size().cpus() : 0;
            usedMb += driver.state().active() ? driver.size().memoryMb() : 0;
        }
        List<Driver> pending = new ArrayList<>();
        for (Driver driver : waiting(nowMs)) {
            boolean first = usedMb == 0;
            usedCpus += driver.size().cpus();
            usedMb += driver.size().memoryMb();
            if (!first && (usedCpus > cpus || usedMb > memoryMb)) {
                return pending;
            }
            pending.add(driver);
        }
        return pending;
    }

    /** The drivers without a task whose pause is over: by priority, and then the oldest first. */
    public List<Driver> waiting(long nowMs) {
        return drivers.values().stream()
                .filter(driver -> driver.state() == State.SUBMITTED || driver.state() == State.RELAUNCHING)
                .filter(driver -> driver.notBeforeMs() <= nowMs)
                .sorted(Comparator.comparingInt(driver -> sharing(driver).order()))
                .toList();
    }

    /** A driver never borrows. Its long notice gives the service time to tell the master to keep it. */
    public Sharing sharing(Driver driver) {
        try {
            return new Sharing(
                    Claim.of(driver.submission().properties()).over(defaults).priority(), false, TaskPriority.WAIT_MAX);
        } catch (IllegalArgumentException e) {
            return Sharing.NONE; // 0.1.0 has stored submissions without reading these settings
        }
    }

    /** A policy has not allowed the task of a driver. It fails, even if it is supervised. */
    public void refuse(Driver driver, String why, long nowMs) {
        drivers.put(driver.id(), driver.in(State.FAILED, nowMs, null, "the cluster refuses it: " + why));
    }

    /** The task of a driver never started, so another one runs nothing twice. */
    public void dropped(Driver driver, String why, long nowMs) {
        drivers.put(driver.id(), driver.retry(nowMs + FIRST_PAUSE_MS, nowMs, null, why));
    }

    /** A driver gets a place. */
    public Driver launch(String id, String agent, String host, long nowMs) {
        Driver driver = find(id).orElseThrow().launched(taskPrefix, agent, host, nowMs);
        drivers.put(id, driver);
        return driver;
    }

    /** Explains why a driver waits. */
    public void explain(String id, String reason) {
        find(id).filter(driver -> driver.state() == State.SUBMITTED && !reason.equals(driver.message()))
                .ifPresent(driver -> drivers.put(id, driver.in(State.SUBMITTED, driver.sinceMs(), null, reason)));
    }

    /**
     * Ends a driver; it is not restarted.
     *
     * @return false if it has ended before
     */
    public boolean kill(String id, long nowMs) {
        Driver driver = find(id).orElseThrow();
        if (driver.state().terminal()) {
            return false;
        }
        drivers.put(
                id,
                driver.state().active()
                        ? driver.kill()
                        : driver.kill().in(State.KILLED, nowMs, driver.exitCode(), "killed before it was launched"));
        return true;
    }

    /** The tasks to kill. */
    public List<String> killed() {
        return drivers.values().stream()
                .filter(driver -> driver.killed() && driver.state().active())
                .map(Driver::task)
                .toList();
    }

    /** The tasks that the cluster should know. */
    public List<String> tasks() {
        return drivers.values().stream()
                .filter(driver -> driver.state().active())
                .map(Driver::task)
                .toList();
    }

    /** The driver whose present task this is. */
    public Optional<Driver> byTask(String task) {
        return drivers.values().stream()
                .filter(driver -> driver.state().active() && driver.task().equals(task))
                .findFirst();
    }

    /** The task of a driver runs now. */
    public void running(Driver driver, long nowMs) {
        if (driver.state() == State.STARTING) {
            drivers.put(driver.id(), driver.in(State.RUNNING, nowMs, null, ""));
        }
    }

    /**
     * The task of a driver has ended.
     *
     * @param exitCode null if it was lost
     */
    public void ended(Driver driver, @Nullable Integer exitCode, String message, long nowMs) {
        Driver next;
        if (driver.killed()) {
            next = driver.in(State.KILLED, nowMs, exitCode, "killed by a user");
        } else if (exitCode != null && exitCode == 0) {
            next = driver.in(State.FINISHED, nowMs, exitCode, "");
        } else if (driver.submission().supervised()) {
            long pause = Math.min(LONGEST_PAUSE_MS, FIRST_PAUSE_MS << Math.min(driver.attempt() - 1, 6));
            next = driver.retry(nowMs + pause, nowMs, exitCode, message);
        } else {
            next = driver.in(State.FAILED, nowMs, exitCode, message);
        }
        drivers.put(driver.id(), next);
    }

    /** The SHA-256 hashes in the addresses of files that drivers still need. */
    public Set<String> files() {
        return drivers.values().stream()
                .filter(driver -> !driver.state().terminal())
                .map(Driver::submission)
                .flatMap(one -> Stream.concat(Stream.of(one.resource()), one.properties().values().stream()))
                .flatMap(text -> HASH.matcher(text).results().map(MatchResult::group))
                .collect(Collectors.toSet());
    }
}
