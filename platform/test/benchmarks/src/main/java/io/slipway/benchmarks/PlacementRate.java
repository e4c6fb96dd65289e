package io.slipway.benchmarks;

import com.sun.management.OperatingSystemMXBean;
import io.slipway.marathonapi.Constraint;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.AgentId;
import io.slipway.placement.AcceptedRoles;
import io.slipway.placement.Node;
import io.slipway.placement.OfferCapacity;
import io.slipway.placement.PendingInstance;
import io.slipway.placement.Placement;
import io.slipway.placement.PlacementInput;
import io.slipway.placement.Plan;
import io.slipway.placement.Requirements;
import io.slipway.placement.Strategy;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;

/**
 * Instances placed per second of processor time of all threads: small mixed tasks, and tasks with UNIQUE and with
 * GROUP_BY, on many agents and on a tenth of them. Netflix Fenzo packs the first of the same tasks onto the same
 * agents; the number of agents that each needs is printed too.
 *
 * <p>Arguments: {@code [--json] [agents (10000)] [tasks (100000)] [tasks for Fenzo (1500)]}.
 */
public final class PlacementRate {
    private static final int ROUNDS = 5;
    private static final int PLACED_AT_LEAST = 200_000;
    private static final int APPS = 40;
    private static final int RACKS = 100;
    private static final double[] CPUS = {0.1, 0.25, 0.5, 0.75, 1};
    private static final int[] MEM = {64, 128, 256, 512, 1024, 2048};

    private final OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    private final int agents;
    private final int tasks;

    private PlacementRate(int agents, int tasks) {
        this.agents = agents;
        this.tasks = tasks;
    }

    /** Runs it. */
    public static void main(String[] arguments) {
        Arguments given = Arguments.of(arguments, 10_000, 100_000, 1_500);
        int agents = given.number(0);
        int tasks = given.number(1);
        int sample = given.number(2);
        PlacementRate few = new PlacementRate(agents / 10, tasks / 10);
        PlacementRate many = new PlacementRate(agents, tasks);
        for (Strategy strategy : Strategy.values()) {
            double small = few.rate(strategy, List.of());
            double large = many.rate(strategy, List.of());
            print(strategy + ", " + agents / 10 + " agents", small);
            print(strategy + ", " + agents + " agents", large);
        }
        print("hostname UNIQUE", many.rate(Strategy.SPREAD, constraint("hostname", Constraint.Operator.UNIQUE)));
        print("rack GROUP_BY", many.rate(Strategy.SPREAD, constraint("rack", Constraint.Operator.GROUP_BY)));
        many.besideFenzo(sample).print(given.json());
    }

    private static List<Constraint> constraint(String field, Constraint.Operator operator) {
        return List.of(new Constraint(field, operator, null));
    }

    private static void print(String what, double rate) {
        System.out.printf(Locale.ROOT, "%-26s %,12.0f placements per CPU-second%n", what, rate);
    }

    private Result besideFenzo(int sample) {
        List<Resources> totals = new ArrayList<>();
        offers().forEach(offer -> totals.add(offer.free()));
        List<PendingInstance> some = pending(List.of()).subList(0, Math.min(sample, tasks));
        List<Resources> scalars =
                some.stream().map(pending -> pending.requirements().scalars()).toList();
        FenzoPlacement.place(scalars.subList(0, scalars.size() / 10), totals, 1); // compiles the code
        double fenzo = 0;
        for (double goodEnough : List.of(1.0, 0.5, 0.0)) {
            long begin = system.getProcessCpuTime();
            int used = FenzoPlacement.place(scalars, totals, goodEnough);
            double rate = scalars.size() / ((system.getProcessCpuTime() - begin) / 1e9);
            print("Fenzo, cut-off " + goodEnough + ", " + used + " agents", rate);
            fenzo = Math.max(fenzo, rate);
        }
        Plan plan = Placement.plan(input(Strategy.PACK), some);
        System.out.printf(
                Locale.ROOT,
                "agents used for the first %d tasks: %d%n",
                some.size(),
                plan.assignments().stream()
                        .map(Plan.Assignment::offer)
                        .distinct()
                        .count());
        return new Result(
                "placement-" + tasks + "x" + agents,
                rate(Strategy.PACK, List.of()),
                "placements per CPU-second",
                "Fenzo 1.0.1 at its fastest, with " + some.size() + " of the tasks",
                fenzo);
    }

    /** The median of some rounds; the first rounds compile the code and do not count. */
    private double rate(Strategy strategy, List<Constraint> constraints) {
        PlacementInput input = input(strategy);
        List<PendingInstance> pending = pending(constraints);
        double[] rates = new double[ROUNDS];
        for (int round = -2; round < ROUNDS; round++) {
            long begin = system.getProcessCpuTime();
            int placed = 0;
            while (placed < PLACED_AT_LEAST) { // the system counts processor time in steps of 10 ms
                Plan plan = Placement.plan(input, pending);
                if (plan.assignments().size() != pending.size()) {
                    throw new IllegalStateException(
                            plan.assignments().size() + " of " + pending.size() + " tasks were placed");
                }
                placed += pending.size();
            }
            if (round >= 0) {
                rates[round] = placed / ((system.getProcessCpuTime() - begin) / 1e9);
            }
        }
        return Result.median(rates);
    }

    private PlacementInput input(Strategy strategy) {
        return new PlacementInput(offers(), Map.of(), Map.of(), strategy, 0);
    }

    private List<OfferCapacity> offers() {
        List<OfferCapacity> offers = new ArrayList<>();
        for (int i = 0; i < agents; i++) {
            int size = 1 + i % 3;
            offers.add(new OfferCapacity(
                    new Node(new AgentId("agent-" + i), "host-" + i, Attributes.parse("rack:rack-" + i % RACKS)),
                    "*",
                    Resources.parse(
                            "cpus:" + 16 * size + ";mem:" + 32_768 * size + ";disk:100000;ports:[31000-32000]")));
        }
        return offers;
    }

    /** Tasks of many apps in a mixed order; an app has fewer instances than there are agents. */
    private List<PendingInstance> pending(List<Constraint> constraints) {
        Random random = new Random(42);
        int instances = tasks / APPS;
        List<Requirements> requirementsOfApps = new ArrayList<>();
        for (int app = 0; app < APPS; app++) {
            Resources scalars = Resources.of(CPUS[random.nextInt(CPUS.length)], MEM[random.nextInt(MEM.length)], 0);
            requirementsOfApps.add(new Requirements(
                    PathId.absolute("/app-" + app),
                    instances,
                    scalars,
                    List.of(),
                    new AcceptedRoles("*", Set.of("*")),
                    constraints,
                    null,
                    null,
                    List.of()));
        }
        List<PendingInstance> pending = new ArrayList<>();
        int[] next = new int[APPS];
        while (pending.size() < instances * APPS) {
            int app = random.nextInt(APPS);
            if (next[app] < instances) {
                pending.add(
                        new PendingInstance(Objects.requireNonNull(requirementsOfApps.get(app)), next[app]++, null));
            }
        }
        return pending;
    }
}
