package io.slipway.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.AppBuilder;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Constraint;
import io.slipway.marathonapi.Constraint.Operator;
import io.slipway.marathonapi.Container;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.QueueItem.RejectReason;
import io.slipway.marathonapi.Volume;
import io.slipway.mesosapi.AgentId;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Plans with more offers than fit into a word, a summary or the compared part of a bucket. */
class PlacementTest {
    private static final int MANY = 5_000;

    @Test
    void spreadsInstancesOverAllAgents() {
        Plan once = plan(Strategy.SPREAD, MANY, pending(app().instances(MANY), MANY));
        assertThat(offersOf(once)).hasSize(MANY);
        Plan twice = plan(Strategy.SPREAD, MANY, pending(app().instances(2 * MANY), 2 * MANY));
        Map<Integer, Long> perRoom = twice.assignments().stream()
                .collect(Collectors.groupingBy(Plan.Assignment::offer, Collectors.counting()));
        assertThat(perRoom).hasSize(MANY);
        assertThat(perRoom.values()).containsOnly(2L);
    }

    @Test
    void packUsesAsFewAgentsAsPossible() {
        Plan plan = plan(Strategy.PACK, MANY, pending(app().cpus(0.5).mem(32), 100));
        assertThat(plan.assignments()).hasSize(100);
        assertThat(offersOf(plan)).as("eight fit on an agent of 4 CPUs").hasSize(13);
    }

    @Test
    void packSpreadsInstancesWithData() {
        Container container = new Container(
                Container.Type.MESOS,
                null,
                List.of(),
                List.of(new Volume.Persistent("data", Volume.DiskType.ROOT, 1, null, null, List.of())),
                null);
        AppBuilder nodes = app().cpus(0.5).mem(32).instances(3).container(container);
        assertThat(offersOf(plan(Strategy.PACK, 5, pending(nodes, 3)))).hasSize(3);
        assertThat(plan(Strategy.PACK, 2, pending(nodes, 3)).assignments())
                .as("an agent can have several if there are too few agents")
                .hasSize(3);
    }

    @Test
    void reportsAReasonForEveryAgentIfNoneFits() {
        AppBuilder unique =
                app().instances(MANY + 2).constraints(List.of(new Constraint("hostname", Operator.UNIQUE, null)));
        Plan plan = plan(Strategy.SPREAD, MANY, pending(unique, MANY + 2));
        assertThat(offersOf(plan)).hasSize(MANY);
        assertThat(plan.assignments()).hasSize(MANY);
        PlacementFailure refused = plan.failures().get(app().build().id());
        for (int offer : List.of(0, 4_095, 4_096, MANY - 1)) {
            assertThat(refused.firstRule(offer)).isEqualTo(RejectReason.UnfulfilledConstraint);
            assertThat(refused.rejections(offer))
                    .extracting(Rejection::sentence)
                    .containsExactly("agent host" + offer
                            + " violates the constraint [hostname UNIQUE]: it already has an instance");
        }
    }

    @Test
    void reasonsUseTheResourcesLeftByThePlan() {
        List<PendingInstance> pending = new ArrayList<>(pending(app().cpus(3), 1));
        pending.addAll(
                pending(AppDefinition.of(PathId.absolute("/late")).cpus(2).mem(32), 1));
        Plan plan = plan(Strategy.SPREAD, 1, pending);
        assertThat(plan.failures().get(PathId.absolute("/late")).rejections(0))
                .extracting(Rejection::sentence)
                .containsExactly("agent host0 has 1 CPUs free, 1 less than the 2 the app needs");
    }

    @Test
    void returnsAnInstanceToItsDataEvenIfOthersFitNowhere() {
        Requirements requirements = Requirements.of(
                app().instances(3)
                        .constraints(List.of(new Constraint("hostname", Operator.LIKE, "host7")))
                        .cpus(3)
                        .build(),
                Set.of("*"));
        DataLocation dataLocation = new DataLocation(new AgentId("a7"), "host7", List.of(), "claim", Map.of());
        DataLocation elsewhere = new DataLocation(new AgentId("gone"), "gone", List.of(), "claim", Map.of());
        Plan plan = plan(
                Strategy.SPREAD,
                10,
                List.of(
                        new PendingInstance(requirements, 0, elsewhere),
                        new PendingInstance(requirements, 1, dataLocation),
                        new PendingInstance(requirements, 2, null)));
        assertThat(plan.assignments())
                .extracting(Plan.Assignment::instance, Plan.Assignment::offer)
                .containsExactly(org.assertj.core.groups.Tuple.tuple(1, 7));
        assertThat(plan.failures().get(requirements.app()).firstRule(7)).isEqualTo(RejectReason.InsufficientCpus);
    }

    @Test
    void readsTheQueueOnlyAsFarAsThereAreResources() {
        PendingInstance one = pending(app().cpus(3), 1).get(0);
        List<String> calls = new ArrayList<>();
        Placement.WorkQueue endless = new Placement.WorkQueue() {
            private boolean refused;

            @Override
            public @Nullable PendingInstance next() {
                calls.add("next");
                return refused ? null : one;
            }

            @Override
            public void refused() {
                calls.add("refused");
                refused = true;
            }
        };
        Plan plan = Placement.plan(new PlacementInput(offers(2), Map.of(), Map.of(), Strategy.PACK, 0), endless);
        assertThat(plan.assignments()).hasSize(2);
        assertThat(calls).containsExactly("next", "next", "next", "refused", "next");
    }

    @Test
    void usesAnAgentThatFetchesJavaOnlyWhenThoseThatHaveItAreFull() {
        List<OfferCapacity> offers = new ArrayList<>();
        for (String java : List.of("jdk:{25};jdk_fetch:{17}", "jdk:{17}", "jdk:{25}")) {
            Node node = new Node(new AgentId("a" + offers.size()), "host" + offers.size(), Attributes.parse(java));
            offers.add(new OfferCapacity(node, "*", Resources.parse("cpus:2;mem:2048")));
        }

        Plan plan = Placement.plan(
                new PlacementInput(offers, Map.of(), Map.of(), Strategy.SPREAD, 0),
                pending(app().labels(Map.of("SLIPWAY_JDK", "17")), 6));

        assertThat(plan.assignments()).extracting(Plan.Assignment::offer).containsExactly(1, 1, 0, 0);
    }

    private static AppBuilder app() {
        return AppDefinition.of(PathId.absolute("/web")).cpus(1).mem(64);
    }

    private static List<PendingInstance> pending(AppBuilder app, int count) {
        Requirements requirements = Requirements.of(app.build(), Set.of("*"));
        List<PendingInstance> pending = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            pending.add(new PendingInstance(requirements, i, null));
        }
        return pending;
    }

    private static Plan plan(Strategy strategy, int agents, List<PendingInstance> pending) {
        return Placement.plan(new PlacementInput(offers(agents), Map.of(), Map.of(), strategy, 0), pending);
    }

    private static List<OfferCapacity> offers(int agents) {
        List<OfferCapacity> offers = new ArrayList<>();
        for (int i = 0; i < agents; i++) {
            Node node = new Node(new AgentId("a" + i), "host" + i, Attributes.NONE);
            offers.add(new OfferCapacity(node, "*", Resources.parse("cpus:4;mem:2048;disk:10")));
        }
        return offers;
    }

    private static Set<Integer> offersOf(Plan plan) {
        return plan.assignments().stream().map(Plan.Assignment::offer).collect(Collectors.toSet());
    }
}
