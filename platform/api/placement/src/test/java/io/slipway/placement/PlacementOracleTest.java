package io.slipway.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.AppBuilder;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Constraint;
import io.slipway.marathonapi.Constraint.Operator;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PortDefinition;
import io.slipway.marathonapi.Volume;
import io.slipway.mesosapi.AgentId;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.testing.RandomSeeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares plans on random input with a simple implementation that checks every offer for every instance: both must
 * return the same plan, use no more than an offer has (which would throw), and have a reason for every offer if an app
 * has to wait.
 */
class PlacementOracleTest {
    private static final List<String> FIELDS = List.of("hostname", "rack", "level");
    /** For apps and offers; most have the first. */
    private static final List<String> ROLES = List.of("*", "*", "*", "dev", "edge");

    private static final int SAME = 60;

    /** An instance without data needs a port that is kept for it, on an agent that does not fit its siblings. */
    private static final long OWN_KEPT_PORT = 1839832698541842571L;

    static LongStream seeds() {
        return RandomSeeds.of(
                LongStream.concat(RandomSeeds.fixed(0, SAME / 2, SAME), LongStream.of(OWN_KEPT_PORT)), 20);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void plansTheSameAsTheOracle(long seed) {
        Random random = new Random(seed);
        PlacementInput input = input(random, seed % 2 == 0 ? Strategy.SPREAD : Strategy.PACK);
        List<PendingInstance> pending = pending(random, input);
        Plan plan = Placement.plan(input, pending);
        Naive naive = new Naive(input);
        List<Plan.Assignment> expected = new ArrayList<>();
        for (int i = 0; i < pending.size(); i++) {
            naive.assign(pending.get(i), i, expected);
        }
        assertThat(plan.assignments()).as("seed %d", seed).isEqualTo(expected);
        if (seed >= 0 && seed < SAME) { // with a random seed, perhaps nothing fits
            assertThat(expected).as("seed %d: something to compare", seed).isNotEmpty();
        }
        assertThat(plan.failures().keySet()).as("seed %d", seed).isEqualTo(naive.refused);
        Map<PathId, Requirements> requirementsOfApps = new HashMap<>();
        pending.forEach(one -> requirementsOfApps.put(one.requirements().app(), one.requirements()));
        plan.failures().forEach((app, refused) -> {
            AcceptedRoles roles = requirementsOfApps.get(app).roles();
            for (int offer = 0; offer < input.offers().size(); offer++) {
                OfferCapacity offered = input.offers().get(offer);
                boolean concerned = roles.concerns(offered.role(), offered.free());
                List<Rejection> why = concerned ? refused.rejections(offer) : List.of();
                assertThat(refused.firstRule(offer))
                        .as("seed %d offer %d", seed, offer)
                        .isEqualTo(why.stream()
                                .map(Rejection::rule)
                                .min(Enum::compareTo)
                                .orElse(null));
            }
        });
    }

    private static PlacementInput input(Random random, Strategy strategy) {
        List<OfferCapacity> offers = new ArrayList<>();
        Map<AgentId, List<PlacementInput.KeptPorts>> kept = new HashMap<>();
        int agents = random.nextInt(8) == 0 ? 200 + random.nextInt(300) : 1 + random.nextInt(30);
        for (int i = 0; i < agents; i++) {
            String attributes = random.nextInt(5) == 0 ? "" : "rack:r" + random.nextInt(4);
            attributes += random.nextInt(3) == 0 ? ";level:" + random.nextInt(3) : "";
            attributes += random.nextInt(2) == 0 ? ";jdk:{17,2" + random.nextInt(6) + "}" : "";
            Node node = new Node(new AgentId("a" + i), "host" + i, Attributes.parse(attributes));
            for (int part = random.nextInt(8) == 0 ? 1 : 0; part >= 0; part--) {
                String free = "disk:3;cpus:" + (agents > 30 ? random.nextInt(20_000) / 1000.0 : 1 + random.nextInt(8))
                        + ";mem:" + 64 * (1 + random.nextInt(40)) + ";ports:[" + (31000 + 20 * part) + "-"
                        + (31000 + 20 * part + random.nextInt(20)) + "]";
                free += random.nextInt(4) == 0 ? ";cpus(edge):" + random.nextInt(3) + ";mem(edge):256" : "";
                String role = i == 0 ? "*" : ROLES.get(random.nextInt(ROLES.size()));
                offers.add(new OfferCapacity(node, role, Resources.parse(free)));
            }
            if (random.nextInt(4) == 0) {
                kept.put(
                        node.agentId(),
                        List.of(new PlacementInput.KeptPorts(id(random.nextInt(6)), 0, Set.of(31000, 31001))));
            }
        }
        Map<PathId, List<Node>> placed = new HashMap<>();
        for (int app = 0; app < 6; app++) {
            List<Node> nodes = new ArrayList<>();
            for (int i = random.nextInt(4); i > 0; i--) {
                nodes.add(offers.get(random.nextInt(offers.size())).node());
            }
            placed.put(id(app), nodes);
        }
        return new PlacementInput(offers, placed, kept, strategy, random.nextInt(1000));
    }

    private static List<PendingInstance> pending(Random random, PlacementInput input) {
        List<PendingInstance> pending = new ArrayList<>();
        for (int app = 0; app < 8; app++) {
            int instances = 1 + random.nextInt(20);
            Requirements requirements =
                    keepingData(app % 4 == 3, Requirements.of(app(random, app, instances), Set.of("*")));
            for (int i = 0; i < instances; i++) {
                Node node = input.offers()
                        .get(random.nextInt(input.offers().size()))
                        .node();
                DataLocation dataLocation = random.nextInt(10) == 0
                        ? new DataLocation(
                                node.agentId(), node.hostname(), List.of(31000 + random.nextInt(5)), "claim", Map.of())
                        : null;
                pending.add(new PendingInstance(requirements, i, dataLocation));
            }
        }
        if (random.nextBoolean()) {
            Collections.shuffle(pending, random);
        }
        return pending;
    }

    private static Requirements keepingData(boolean keepsData, Requirements requirements) {
        return new Requirements(
                requirements.app(),
                requirements.instances(),
                keepsData ? requirements.scalars().plus(Resources.scalar(Resources.DISK, 1)) : requirements.scalars(),
                requirements.ports(),
                requirements.roles(),
                requirements.constraints(),
                requirements.jdkLabel(),
                requirements.image(),
                keepsData
                        ? List.of(new Volume.Persistent("data", Volume.DiskType.ROOT, 1, null, null, List.of()))
                        : List.of());
    }

    private static AppDefinition app(Random random, int number, int instances) {
        AppBuilder app = AppDefinition.of(id(number))
                .instances(instances)
                .role(number == 0 ? "*" : ROLES.get(random.nextInt(ROLES.size())))
                .cpus((1 + random.nextInt(12)) / 8.0)
                .mem(32 * (1 + random.nextInt(8)));
        if (random.nextInt(3) == 0) {
            app = app.portDefinitions(List.of(new PortDefinition(31005, "tcp", null, Map.of())))
                    .requirePorts(random.nextInt(3) == 0);
        }
        if (random.nextInt(4) == 0) {
            app = app.acceptedResourceRoles(List.of("edge", "*"));
        }
        if (random.nextInt(6) == 0) {
            app = app.labels(Map.of(AppDefinition.JDK_LABEL, "22-"));
        }
        List<Constraint> constraints = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            constraints.add(constraint(random));
        }
        return app.constraints(constraints).build();
    }

    private static Constraint constraint(Random random) {
        String field = FIELDS.get(random.nextInt(FIELDS.size()));
        return switch (random.nextInt(9)) {
            case 0 -> new Constraint(field, Operator.UNIQUE, null);
            case 1 -> new Constraint(field, Operator.CLUSTER, null);
            case 2 -> new Constraint("rack", Operator.CLUSTER, "r1");
            case 3 -> new Constraint(field, Operator.GROUP_BY, null);
            case 4 -> new Constraint(field, Operator.GROUP_BY, "" + (1 + random.nextInt(4)));
            case 5 -> new Constraint(field, Operator.MAX_PER, "" + (1 + random.nextInt(3)));
            case 6 -> new Constraint("rack", Operator.LIKE, "r[12]");
            case 7 -> new Constraint("rack", Operator.UNLIKE, "r[12]");
            default -> new Constraint("level", Operator.IS, "1");
        };
    }

    private static PathId id(int app) {
        return PathId.absolute("/app" + app);
    }

    /** The rules in their simplest form. */
    private static final class Naive {
        private final PlacementInput input;
        private final List<Resources> left = new ArrayList<>();
        private final int[] tasks;
        private final Map<PathId, List<Node>> placed = new HashMap<>();
        private final Set<PathId> exhausted = new HashSet<>();
        private final Set<PathId> refused = new HashSet<>();

        Naive(PlacementInput input) {
            this.input = input;
            input.offers().forEach(offer -> left.add(offer.free()));
            tasks = new int[left.size()];
            input.placed().forEach((app, nodes) -> placed.put(app, new ArrayList<>(nodes)));
        }

        void assign(PendingInstance pending, int number, List<Plan.Assignment> assignments) {
            Requirements requirements = pending.requirements();
            if (pending.dataLocation() == null && exhausted.contains(requirements.app())) {
                return;
            }
            List<Node> others = placed.computeIfAbsent(requirements.app(), id -> new ArrayList<>());
            int best = -1;
            Match.Fit fit = null;
            for (int offer = 0; offer < left.size(); offer++) {
                OfferCapacity offered = input.offers().get(offer);
                Match match = new Matcher(
                                requirements,
                                pending.dataLocation(),
                                offered.with(left.get(offer)),
                                ValueCounts.of(requirements.constraints(), others),
                                input.keptFromOthers(offered.node().agentId(), pending),
                                input.freePorts(offered.node().agentId(), tasks[offer]))
                        .match();
                if (match instanceof Match.Fit found
                        && (best < 0
                                || pending.dataLocation() == null && isBetter(offer, best, requirements, others))) {
                    best = offer;
                    fit = found;
                }
            }
            if (fit == null) {
                refused.add(requirements.app());
                if (pending.dataLocation() == null) {
                    exhausted.add(requirements.app());
                }
                return;
            }
            assignments.add(new Plan.Assignment(number, best, fit));
            left.set(best, left.get(best).minus(fit.resources()));
            tasks[best]++;
            others.add(input.offers().get(best).node());
        }

        private boolean isBetter(int offer, int other, Requirements requirements, List<Node> others) {
            if (input.strategy() == Strategy.PACK && !requirements.keepsData()) {
                boolean used = tasks[offer] > 0;
                boolean otherUsed = tasks[other] > 0;
                return used != otherUsed ? used : cpus(offer, requirements) < cpus(other, requirements);
            }
            long siblings = siblings(offer, others);
            long more = siblings(other, others);
            return siblings != more ? siblings < more : cpus(offer, requirements) > cpus(other, requirements);
        }

        private long cpus(int offer, Requirements requirements) {
            return requirements
                    .roles()
                    .usable(input.offers().get(offer).role(), left.get(offer))
                    .milli(Resources.CPUS);
        }

        private long siblings(int offer, List<Node> others) {
            return others.stream()
                    .filter(node -> node.agentId()
                            .equals(input.offers().get(offer).node().agentId()))
                    .count();
        }
    }
}
