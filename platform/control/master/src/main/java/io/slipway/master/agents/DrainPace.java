package io.slipway.master.agents;

import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The order and speed in which the tasks of one draining agent are killed. Tasks of the same framework and name form a
 * workload. The number of its tasks at the start of the drain is the wanted number.
 *
 * <ol>
 *   <li>A task is killed when more than the wanted number have been healthy for {@link #SURPLUS}: its framework has
 *       started a replacement, and has had time to kill the task itself.
 *   <li>Frameworks have {@link #NOTICE} to start replacements. If more than the wanted number of tasks exist, healthy
 *       or not, the framework replaces first, and only the rule above applies. For other workloads, one task per name
 *       is killed at a time, and only while none is missing. The next one waits for the replacement, also of tasks
 *       killed by other drains.
 *   <li>If fewer than wanted are healthy for {@link #SETTLING}, and not because of a drain, that becomes the wanted
 *       number.
 *   <li>A task that {@linkplain #letFinish may finish} is only killed at its limit.
 *   <li>At the deadline, all remaining tasks are killed.
 * </ol>
 *
 * <p>No IO; all times are monotonic. Owned by the master's loop.
 */
public final class DrainPace {
    /** How long frameworks have to replace tasks before these are killed. */
    public static final Duration NOTICE = Duration.ofSeconds(60);

    /** How long frameworks have to kill tasks that they have replaced. */
    public static final Duration SURPLUS = Duration.ofSeconds(5);

    /**
     * After how long a lower number of healthy tasks becomes the wanted one, and how long a killed task counts as in
     * progress.
     */
    public static final Duration SETTLING = Duration.ofMinutes(5);

    private static final Duration REPEAT = Duration.ofSeconds(30);

    private final int maxParallel;
    private final long noticeOverNanos;
    private final long deadlineNanos;
    private final Map<Work, Wanted> wanted = new HashMap<>();
    private final Set<Work> movedByFramework = new HashSet<>();
    private final Map<Ref, Long> finishBy = new HashMap<>();
    private final Map<Ref, Ending> endings = new HashMap<>();

    /** The tasks of one framework with the same name. */
    public record Work(FrameworkId framework, String name) {}

    /** A task. */
    public record Ref(FrameworkId framework, TaskId task) {}

    /**
     * The number of tasks of one workload in the whole cluster, without those being killed.
     *
     * @param healthy the running tasks that are not known to be unhealthy
     * @param present all tasks that have not ended, healthy or not
     */
    public record Count(int healthy, int present) {}

    /** A task on the agent that has not ended. */
    public record Candidate(Ref ref, Work work) {}

    private record Ending(Work work, long firstNanos, long toldNanos) {}

    private static final class Wanted {
        int number;
        boolean replacesFirst;

        @Nullable
        Long missingSinceNanos;

        @Nullable
        Long surplusSinceNanos;
    }

    /**
     * @param maxParallel how many tasks can be in progress at a time: killed and not yet replaced
     * @param deadlineNanos when all tasks are killed; {@link Long#MAX_VALUE} for never
     */
    public DrainPace(int maxParallel, long nowNanos, long deadlineNanos) {
        this.maxParallel = maxParallel;
        this.noticeOverNanos = nowNanos + NOTICE.toNanos();
        this.deadlineNanos = deadlineNanos;
    }

    /**
     * Returns the tasks to kill now, including repeated kills.
     *
     * @param tasks the tasks on the agent that have not ended
     * @param counts the counts for each of their workloads
     */
    public List<Ref> end(List<Candidate> tasks, Map<Work, Count> counts, long nowNanos) {
        counts.forEach((work, count) -> updateWanted(work, count, nowNanos));
        List<Ref> kills = new ArrayList<>();
        for (Candidate task : tasks) {
            Ending ending = endings.get(task.ref());
            boolean due = ending == null ? mayEnd(task, nowNanos) : nowNanos - ending.toldNanos() >= REPEAT.toNanos();
            if (due) {
                Ending next = new Ending(task.work(), ending == null ? nowNanos : ending.firstNanos(), nowNanos);
                endings.put(task.ref(), finishBy.containsKey(task.ref()) ? replaced(next) : next);
                kills.add(task.ref());
            }
        }
        return kills;
    }

    /** The framework of this workload stops its tasks itself, once it knows that their replacements fit. */
    public void leaveToFramework(Work work) {
        movedByFramework.add(work);
    }

    /** The task ends by itself. It is killed at this time, and no other task waits for a replacement of it. */
    public void letFinish(Ref ref, long untilNanos) {
        finishBy.put(ref, untilNanos);
    }

    /** Whether the task is being killed. */
    public boolean isEnding(Ref ref) {
        return endings.containsKey(ref);
    }

    /** Why a task of the agent was not killed yet. */
    public String why(Candidate task, long nowNanos) {
        Wanted of = wanted.get(task.work());
        if (isEnding(task.ref())) {
            return "is being killed";
        }
        if (movedByFramework.contains(task.work())) {
            return "waits until it has been replaced";
        }
        if (of == null || of.missingSinceNanos != null || isAnyUnderWay(task.work())) {
            return "waits until the previous one is replaced";
        }
        if (of.replacesFirst) {
            return "waits until it has been replaced";
        }
        long left = noticeOverNanos - nowNanos;
        return left > 0
                ? "keeps running for " + Duration.ofNanos(left).toSeconds()
                        + " s, so that its framework can replace it first"
                : "waits for others: at most " + maxParallel + " are killed at a time";
    }

    private void updateWanted(Work work, Count count, long nowNanos) {
        int healthy = count.healthy();
        Wanted of = wanted.computeIfAbsent(work, unused -> {
            Wanted fresh = new Wanted();
            fresh.number = count.present();
            return fresh;
        });
        of.replacesFirst |= count.present() > of.number;
        if (healthy <= of.number) {
            of.surplusSinceNanos = null;
        } else if (of.surplusSinceNanos == null) {
            of.surplusSinceNanos = nowNanos;
        }
        if (healthy >= of.number) {
            of.missingSinceNanos = null;
            endings.replaceAll((ref, ending) -> ending.work().equals(work) ? replaced(ending) : ending);
        } else if (of.missingSinceNanos == null) {
            of.missingSinceNanos = nowNanos;
        } else if (nowNanos - of.missingSinceNanos >= SETTLING.toNanos() && !isAnyUnderWay(work)) {
            of.number = healthy;
            of.missingSinceNanos = null;
        }
    }

    private boolean mayEnd(Candidate task, long nowNanos) {
        if (nowNanos >= deadlineNanos) {
            return true;
        }
        Long limit = finishBy.get(task.ref());
        if (limit != null) {
            return nowNanos >= limit;
        }
        Work work = task.work();
        if (movedByFramework.contains(work)) {
            return false;
        }
        Wanted of = Objects.requireNonNull(wanted.get(work), "every workload has a wanted number");
        if (of.missingSinceNanos != null || isAnyUnderWay(work) || underWay(nowNanos) >= maxParallel) {
            return false;
        }
        boolean isReplaced = of.surplusSinceNanos != null && nowNanos - of.surplusSinceNanos >= SURPLUS.toNanos();
        return isReplaced || (nowNanos >= noticeOverNanos && !of.replacesFirst);
    }

    private static Ending replaced(Ending ending) {
        return new Ending(ending.work(), Long.MIN_VALUE, ending.toldNanos());
    }

    private boolean isAnyUnderWay(Work work) {
        return endings.values().stream()
                .anyMatch(ending -> ending.work().equals(work) && ending.firstNanos() != Long.MIN_VALUE);
    }

    /** A workload whose only task cannot be replaced does not block others forever. */
    private long underWay(long nowNanos) {
        return endings.values().stream()
                .filter(ending -> ending.firstNanos() != Long.MIN_VALUE)
                .filter(ending -> nowNanos - ending.firstNanos() < SETTLING.toNanos())
                .count();
    }
}
