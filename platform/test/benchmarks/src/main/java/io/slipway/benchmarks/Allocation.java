package io.slipway.benchmarks;

import io.slipway.allocator.Allocator;
import io.slipway.allocator.AllocatorConfig;
import io.slipway.allocator.Grant;
import io.slipway.resources.Resources;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * How long the master's allocator takes: an allocation cycle over a whole free cluster, and one after a task of one
 * agent ended. Each full cycle is compared with a simple allocator that counts and sorts all frameworks again for each
 * agent, on plain numbers.
 *
 * <p>Arguments: {@code [--json] [agents (10000)] [frameworks (1000)]}; smaller numbers of frameworks are measured too.
 */
public final class Allocation {
    private static final int ROUNDS = 9;
    private static final int ROLES = 20;
    private static final int CHANGES = 2_000;

    private final int agents;
    private final int frameworks;
    private final List<Resources> totals = new ArrayList<>();

    private Allocation(int agents, int frameworks) {
        this.agents = agents;
        this.frameworks = frameworks;
        for (int i = 0; i < agents; i++) {
            int size = 1 + i % 4;
            totals.add(
                    Resources.parse("cpus:" + 4 * size + ";mem:" + 16_384 * size + ";disk:100000;ports:[31000-32000]"));
        }
    }

    /** Runs it. */
    public static void main(String[] arguments) {
        Arguments given = Arguments.of(arguments, 10_000, 1_000);
        int agents = given.number(0);
        int frameworks = given.number(1);
        if (frameworks > 100) {
            new Allocation(agents, 100).full().print(false);
        }
        Allocation benchmark = new Allocation(agents, frameworks);
        benchmark.incremental();
        benchmark.full().print(given.json());
    }

    private Result full() {
        double[] ours = new double[ROUNDS];
        double[] naive = new double[ROUNDS];
        for (int round = -12; round < ROUNDS; round++) { // the first ones compile the code
            double naiveMs = resort();
            Allocator allocator = cluster();
            long begin = System.nanoTime();
            List<Grant> grants = allocator.allocate(begin);
            double millis = millisSince(begin);
            if (grants.size() != agents) {
                throw new IllegalStateException("expected a grant for each of " + agents + " agents: " + grants.size());
            }
            if (round >= 0) {
                ours[round] = millis;
                naive[round] = naiveMs;
            }
        }
        return new Result(
                "allocation-" + agents + "x" + frameworks,
                Result.median(ours),
                "ms",
                "sorting again for each agent",
                Result.median(naive));
    }

    /**
     * Tasks end one after the other, each on another agent. Measures from a task's end until its resources are
     * allocated.
     */
    private void incremental() {
        Allocator allocator = cluster();
        List<Grant> grants = allocator.allocate(0);
        Resources task = Resources.parse("cpus:1;mem:1024;ports:[31007-31007]");
        double[] millis = new double[CHANGES];
        for (int i = -CHANGES; i < CHANGES; i++) {
            Grant grant = grants.get(Math.floorMod(i * 7919, grants.size()));
            long begin = System.nanoTime();
            allocator.release(grant.holder(), grant.agent(), task);
            List<Grant> next = allocator.allocate(begin);
            double took = millisSince(begin);
            if (next.size() != 1 || !next.get(0).resources().equals(task)) {
                throw new IllegalStateException("expected [" + task + "] to be granted: " + next);
            }
            allocator.release(next.get(0).holder(), grant.agent(), task);
            allocator.charge(grant.holder(), grant.agent(), task);
            allocator.allocate(begin);
            if (i >= 0) {
                millis[i] = took;
            }
        }
        Arrays.sort(millis);
        System.out.printf(
                Locale.ROOT,
                "a task's end to its offer, %d agents, %d frameworks:"
                        + " median %.4f ms, 99 of 100 in %.4f ms, longest %.3f ms%n",
                agents,
                frameworks,
                millis[CHANGES / 2],
                millis[CHANGES * 99 / 100],
                millis[CHANGES - 1]);
    }

    private Allocator cluster() {
        Allocator allocator = new Allocator(AllocatorConfig.DEFAULT);
        for (int i = 0; i < frameworks; i++) {
            allocator.putFramework("framework-" + i, Set.of("role-" + i % ROLES), Set.of(), false);
            allocator.setFrameworkActive("framework-" + i, true);
        }
        for (int i = 0; i < agents; i++) {
            allocator.putAgent("agent-" + i, totals.get(i));
            allocator.setAgentActive("agent-" + i, true);
        }
        return allocator;
    }

    /** The same order, by role and then by framework, with all shares counted and sorted for each agent. */
    private double resort() {
        long[][] total = new long[1][2];
        for (Resources resources : totals) {
            add(total[0], resources);
        }
        long[][] ofRole = new long[ROLES][2];
        long[][] own = new long[frameworks][2];
        Integer[] order = new Integer[frameworks];
        Arrays.setAll(order, i -> i);
        long begin = System.nanoTime();
        Comparator<Integer> turn = Comparator.<Integer>comparingDouble(i -> share(ofRole[i % ROLES], total[0]))
                .thenComparingDouble(i -> share(own[i], total[0]));
        for (Resources free : totals) {
            Arrays.sort(order, turn);
            add(own[order[0]], free);
            add(ofRole[order[0] % ROLES], free);
        }
        return millisSince(begin);
    }

    private static void add(long[] sum, Resources resources) {
        sum[0] += resources.milli(Resources.CPUS);
        sum[1] += resources.milli(Resources.MEM);
    }

    private static double share(long[] part, long[] total) {
        return Math.max((double) part[0] / total[0], (double) part[1] / total[1]);
    }

    private static double millisSince(long begin) {
        return (System.nanoTime() - begin) / 1e6;
    }
}
