package io.slipway.testrunner;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The order in which long tests fill the time that a run has left: first those that guard a changed module. */
final class LongPlan {
    static final LongPlan NONE = new LongPlan(List.of(), List.of(), 0);

    /** Beside other jobs, one takes up to so many times its estimate. */
    private static final double SLOWDOWN = 1.5;

    /** So much of the tests for changed modules also runs on a machine that has no time left. */
    private static final int ASSURED_SECONDS = 280;

    private final Map<Job, LongJob> byJob = new HashMap<>();
    private final Map<LongJob, Set<String>> concerns = new HashMap<>();
    private final List<LongJob> concerned;
    private final List<LongJob> others = new ArrayList<>();

    /**
     * @param changed files, relative to the root
     * @param turn which of the tests that no change concerns comes first
     */
    LongPlan(List<TestClass> classes, Collection<String> changed, int turn) {
        List<LongJob> due = new ArrayList<>();
        classes.stream().flatMap(test -> LongJob.of(test).stream()).forEach(one -> {
            byJob.put(one.job(), one);
            concerns.put(one, one.concerns(changed));
            (concernsOf(one).isEmpty() ? others : due).add(one);
        });
        concerned = spread(due);
        Collections.rotate(others, turn);
    }

    /** Each changed module gets one test before any gets a second. Among equals, the shorter test comes first. */
    private List<LongJob> spread(List<LongJob> due) {
        Map<String, Integer> tested = new HashMap<>();
        Comparator<LongJob> order = Comparator.<LongJob>comparingInt(one -> concernsOf(one).stream()
                        .mapToInt(module -> tested.getOrDefault(module, 0))
                        .min()
                        .orElseThrow())
                .thenComparingInt(LongJob::seconds);
        List<LongJob> sorted = new ArrayList<>();
        while (!due.isEmpty()) {
            LongJob next = Collections.min(due, order);
            due.remove(next);
            sorted.add(next);
            concernsOf(next).forEach(module -> tested.merge(module, 1, Integer::sum));
        }
        return sorted;
    }

    private Set<String> concernsOf(LongJob one) {
        return concerns.getOrDefault(one, Set.of());
    }

    /** The jobs that guard a change, in their order. */
    List<Job> guards() {
        return concerned.stream().map(LongJob::job).toList();
    }

    int size() {
        return byJob.size();
    }

    /**
     * Queues to empty one after the other. Most long tests start only if they fit into the time that is left.
     *
     * @param required jobs that run also when no time is {@code left}
     * @param limit the time into which every job has to fit
     */
    List<JobQueue> queues(List<Job> required, int processors, Supplier<Duration> left, Supplier<Duration> limit) {
        List<LongJob> assured = new ArrayList<>();
        for (LongJob one : concerned) {
            if (assured.stream().mapToInt(LongJob::seconds).sum() + one.seconds() <= ASSURED_SECONDS) {
                assured.add(one);
            }
        }
        Predicate<Job> fits = job -> {
            LongJob one = byJob.get(job);
            return job.seconds() * SLOWDOWN <= limit.get().toSeconds()
                    && (one == null
                            || assured.contains(one)
                            || one.seconds() * SLOWDOWN <= left.get().toSeconds());
        };
        return Stream.of(
                        Stream.concat(required.stream(), concerned.stream().map(LongJob::job)),
                        others.stream().map(LongJob::job))
                .flatMap(jobs -> JobQueue.inTurn(jobs.toList(), processors, fits).stream())
                .toList();
    }

    /** Says which of the required jobs did not fit into the limit. */
    static List<String> cutOff(List<Job> required, Collection<Job> ran) {
        return required.stream()
                .filter(job -> !ran.contains(job))
                .map(job -> "NOT RUN within the limit of time: ./slipway test --test " + job.name())
                .toList();
    }

    /** Says which long tests are not among the jobs that ran. */
    List<String> leftOut(Collection<Job> ran) {
        List<String> lines = new ArrayList<>();
        Stream.concat(concerned.stream(), others.stream().sorted(Comparator.comparing(LongJob::names)))
                .filter(one -> !ran.contains(one.job()))
                .forEach(one -> lines.add("  " + one.names() + " (" + one.seconds() + " s)"
                        + (concernsOf(one).isEmpty()
                                ? ""
                                : ", changed: " + String.join(", ", new TreeSet<>(concernsOf(one))))));
        if (!lines.isEmpty()) {
            lines.add(
                    0,
                    "LEFT OUT for lack of time: " + lines.size() + " of " + size()
                            + " groups of long tests. Run one with: ./slipway test --long --test NAME");
        }
        return lines;
    }
}
