package io.slipway.services.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PlanMachineTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private static ServiceState.Node node(int index, String task, boolean healthy) {
        return new ServiceState.Node(
                index, task, "RUNNING", healthy, "10.0.0." + index, Map.of(), true, false, null, "");
    }

    private static ServiceState state(int target, ServiceState.Node... nodes) {
        return new ServiceState(
                "/db", target, "", List.of("needs 2048 MB"), List.of(nodes), Map.of(), List.of(), false);
    }

    private static PlanMachine.Next next(PlanRun run, ServiceState state) {
        return PlanMachine.next(run, state, request -> Optional.empty(), NOW);
    }

    private static PlanRun run(String plan, ServiceState state, Map<String, String> parameters) {
        return Planner.create("r", plan, ServiceSpec.of("/db", Map.of()), state, parameters, NOW);
    }

    private static Stream<String> reasons(PlanMachine.Next next) {
        return next.notes().values().stream().map(Note::reason);
    }

    @Test
    void restartsANodeThatIsDownBeforeHealthyOnes() {
        ServiceState state = state(3, node(0, "a", true), node(1, "b", false), node(2, "c", true));
        PlanMachine.Next first = next(run("restart", state, Map.of()), state);
        assertThat(first.run().steps().map(StepRun::state))
                .containsExactly(StepRun.State.PENDING, StepRun.State.STARTED, StepRun.State.PENDING);
        PlanMachine.Next second = next(first.run(), state);
        assertThat(second.run()).isEqualTo(first.run());
        assertThat(second.requests()).containsExactly(new Request.Kill("b", false));
    }

    @Test
    void waitsWhileAnotherNodeIsMissing() {
        ServiceState whole = state(2, node(0, "a", true), node(1, "b", true));
        ServiceState part = state(2, node(0, "a", true));
        PlanMachine.Next next = next(run("restart", whole, Map.of("pod", "db-0")), part);
        assertThat(next.requests()).isEmpty();
        assertThat(reasons(next)).containsExactly("only 1 of 2 instances have a task: needs 2048 MB");
    }

    @Test
    void namesTheAgentsThatBlockAStep() {
        Blocker blocker = new Blocker("10.0.0.9", "mem", "1500", "2048");
        ServiceState whole = state(2, node(0, "a", true), node(1, "b", true));
        ServiceState part = new ServiceState(
                "/db", 2, "", List.of("no"), List.of(node(0, "a", true)), Map.of(), List.of(blocker), true);
        PlanMachine.Next next = next(run("restart", whole, Map.of("pod", "db-0")), part);
        assertThat(reasons(next))
                .containsExactly("only 1 of 2 instances have a task: 10.0.0.9: mem 2048 wanted, best 1500");
        assertThat(next.notes().values().iterator().next().blockers()).containsExactly(blocker);
    }

    @Test
    void aReplacedInstanceWithoutVolumesMayGetAnotherNumber() {
        ServiceState before = state(2, node(0, "a", true), node(1, "b", true));
        PlanRun started =
                next(run("replace", before, Map.of("pod", "db-1")), before).run();
        assertThat(reasons(next(started, state(2, node(0, "a", true)))))
                .containsExactly("the new task is not placed yet: needs 2048 MB");
        PlanRun ended =
                next(started, state(2, node(0, "a", true), node(2, "c", true))).run();
        assertThat(ended.isComplete()).isTrue();
    }

    @Test
    void showsWhyANewTaskIsNotHealthyYet() {
        ServiceState.Node starting = new ServiceState.Node(
                1, "c", "RUNNING", false, "10.0.0.1", Map.of(PlanMachine.PORT, 31002), true, false, null, "");
        ServiceState before = state(2, node(0, "a", true), node(1, "b", true));
        PlanRun started =
                next(run("replace", before, Map.of("pod", "db-1")), before).run();
        Reply behind = new Reply.Answer(false, "it copies the metadata");
        PlanMachine.Next next =
                PlanMachine.next(started, state(2, node(0, "a", true), starting), request -> Optional.of(behind), NOW);
        assertThat(next.run()).isEqualTo(started);
        assertThat(reasons(next))
                .containsExactly("the new task on 10.0.0.1 is RUNNING, not healthy yet: it copies the metadata");
    }

    @Test
    void nodesLeaveBeforeOthersAreRestarted() {
        ServiceState.Node leaving = new ServiceState.Node(
                2, "c", "KILLING", false, "10.0.0.2", Map.of(PlanMachine.PORT, 31002), false, false, null, "");
        for (ServiceState.Node last : List.of(node(2, "c", true), leaving)) {
            ServiceState scaledIn = resident(2, node(0, "a", true), node(1, "b", true), last);
            PlanRun run = run("restart", scaledIn, Map.of());
            PlanMachine.Next waits = next(run, scaledIn);
            assertThat(waits.run()).isEqualTo(run);
            assertThat(waits.requests()).noneMatch(Request.Kill.class::isInstance);
            assertThat(reasons(waits)).contains("waiting until 1 of 3 instances have left the service");

            Reply copying = new Reply.Answer(false, "the others copy 2 partitions");
            assertThat(reasons(PlanMachine.next(run, scaledIn, request -> Optional.of(copying), NOW)))
                    .anyMatch(reason -> last != leaving
                            || reason.equals("instance 2 is leaving the service: the others copy 2 partitions"));

            ServiceState smaller = resident(2, node(0, "a", true), node(1, "b", true));
            PlanRun gone = next(run, smaller).run();
            assertThat(next(gone, smaller).run().steps().map(StepRun::state))
                    .containsExactly(StepRun.State.STARTED, StepRun.State.PENDING, StepRun.State.COMPLETE);
        }
    }

    @Test
    void aHealthyNodePreparesItsReplacementOnceTheOthersAreHealthy() {
        ServiceState whole = resident(2, node(0, "a", true), node(1, "b", true));
        PlanRun run = replacementBetweenOperations(whole);
        assertThat(reasons(next(run, resident(2, node(0, "a", false), node(1, "b", true)))))
                .containsExactly("instance 0 is not healthy (RUNNING)");

        PlanRun started = next(run, whole).run();
        assertThat(next(started, whole).requests()).singleElement().isInstanceOf(Request.Operate.class);

        Reply failure = new Reply.Operation(Reply.Status.FAILED, "a file is damaged", 0, 0, "");
        PlanRun failed = PlanMachine.next(started, whole, request -> Optional.of(failure), NOW)
                .run();
        assertThat(next(failed, whole).requests()).isEmpty();
        assertThat(failed.steps().map(StepRun::result))
                .contains("a file is damaged. To replace the node without this step, run:"
                        + " slipway service db plan skip replace --step 'db-1:[hand-over]'");
    }

    @Test
    void aPreparationWhoseNodeBreaksSaysHowToSkipIt() {
        ServiceState whole = resident(2, node(0, "a", true), node(1, "b", true));
        ServiceState broken = resident(2, node(0, "a", true), node(1, "c", false));
        PlanRun started = next(replacementBetweenOperations(whole), whole).run();
        String skip = "plan skip replace --step 'db-1:[hand-over]'";
        for (Reply.Status status : List.of(Reply.Status.WAITING, Reply.Status.RUNNING)) {
            Reply reply = new Reply.Operation(status, "", 0, 0, "");
            assertThat(reasons(PlanMachine.next(started, broken, request -> Optional.of(reply), NOW)))
                    .singleElement()
                    .asString()
                    .endsWith(skip);
        }
        assertThat(reasons(next(started, resident(2, node(0, "a", true)))))
                .singleElement()
                .asString()
                .endsWith(skip);
    }

    @Test
    void aBrokenNodeIsReplacedWithoutItsPreparation() {
        ServiceState broken = resident(2, node(0, "a", true), node(1, "b", false));
        PlanRun skipped = next(replacementBetweenOperations(broken), broken).run();
        PlanRun replacing = next(skipped, broken).run();
        assertThat(next(replacing, broken).requests()).containsExactly(new Request.Kill("b", true));

        PlanRun replaced = next(replacing, resident(2, node(0, "a", true), node(1, "c", true)))
                .run();
        assertThat(next(replaced, broken).run().steps().map(StepRun::state))
                .as("operations after the replacement are not skipped")
                .containsExactly(StepRun.State.COMPLETE, StepRun.State.COMPLETE, StepRun.State.STARTED);
    }

    @Test
    void operationsOfAnAutomaticReplacementGetTheSameValuesAsThoseOfAnOrderedOne() {
        ServiceState state = resident(2, node(0, "a", true), node(1, "b", false));
        PlanRun automatic = run("replace", state, Map.of(Planner.POD, "db-1", Planner.ONLY_LOST, "true"));
        assertThat(automatic.operationParameters()).isEqualTo(Map.of(Planner.POD, "db-1"));
    }

    @Test
    void anAutomaticReplacementRestartsTheOthersUnlessTheAgentHasReturned() {
        ServiceSpec spec = ServiceSpec.of("/db", Map.of(ServiceSpec.LABEL, """
            {"plans":{"replace":{"phases":[
              {"name":"node","steps":[{"replace":true}]},
              {"name":"others","steps":[{"restart":true,"on":"others"}]}]}}}
            """));
        var gone = new ServiceState.Node(1, "b", "UNREACHABLE", false, "10.0.0.1", Map.of(), true, false, NOW, "");
        ServiceState lost = resident(2, node(0, "a", true), gone);
        Map<String, String> values = Map.of(Planner.POD, "db-1", Planner.ONLY_LOST, "true");
        PlanRun run = Planner.create("r", "replace", spec, lost, values, NOW);

        ServiceState returned = resident(2, node(0, "a", true), node(1, "b", true));
        assertThat(next(next(run, returned).run(), returned).run().steps().map(StepRun::result))
                .containsExactly("its agent has returned", "its agent has returned");

        ServiceState moved = resident(2, node(0, "a", true), node(1, "c", true));
        PlanRun replaced = next(next(run, lost).run(), moved).run();
        assertThat(next(next(replaced, moved).run(), moved).requests()).containsExactly(new Request.Kill("a", false));
    }

    @Test
    void aPreviewListsWorkForANodeAndTheOthersOnce() {
        ServiceSpec spec = ServiceSpec.of("/db", Map.of(ServiceSpec.LABEL, """
            {"plans":{"mend":{"phases":[
              {"name":"all","steps":[{"run":"repair"},{"run":"repair","on":"others"}]}]}}}
            """));
        PlanRun preview = Planner.preview("mend", spec, resident(2, node(0, "a", true), node(1, "b", true)));
        assertThat(preview.steps().map(StepRun::name)).containsExactly("db-0:[repair]", "db-1:[repair]");
    }

    private static PlanRun replacementBetweenOperations(ServiceState state) {
        ServiceSpec spec = ServiceSpec.of("/db", Map.of(ServiceSpec.LABEL, """
            {"plans":{"replace":{"phases":[
              {"name":"before","steps":[{"run":"hand-over"}]},
              {"name":"node","steps":[{"replace":true}]},
              {"name":"after","steps":[{"run":"repair"}]}]}}}
            """));
        return Planner.create("r", "replace", spec, state, Map.of("pod", "db-1"), NOW);
    }

    private static ServiceState resident(int target, ServiceState.Node... nodes) {
        return new ServiceState("/db", target, "", List.of(), List.of(nodes), Map.of(), List.of(), true);
    }

    private static ServiceState.Node sick(int index, String task, boolean current) {
        return new ServiceState.Node(index, task, "RUNNING", false, "host", Map.of(), current, false, null, "");
    }

    private static ServiceState changing(ServiceState.Node... nodes) {
        return new ServiceState(
                "/db", nodes.length, "d", List.of(), List.of(nodes), Map.of(ServiceSpec.LABEL, "{}"), List.of(), true);
    }

    @Test
    void anUpdateRestartsAnUpdatedNodeOnlyIfItSaysThatItNeedsThat() {
        ServiceSpec spec = ServiceSpec.of("/db", Map.of(ServiceSpec.LABEL, """
            {"plans":{"update":{"phases":[{"name":"again","steps":[{"restart":true,"unless":"up-to-date"}]}]}}}
            """));
        ServiceState state = resident(
                1,
                new ServiceState.Node(0, "a", "RUNNING", true, "10.0.0.1", Map.of("health", 1), true, false, null, ""));
        PlanRun run = Planner.create("r", "update", spec, state, Map.of(), NOW);

        for (boolean upToDate : List.of(true, false)) {
            Function<Request, Optional<Reply>> replies = request -> Optional.of(new Reply.Answer(
                    upToDate
                            || !(request instanceof Request.Ask ask
                                    && ask.question().equals("up-to-date")),
                    "so"));
            assertThat(PlanMachine.next(run, state, replies, NOW).run().steps().map(StepRun::task))
                    .containsExactly(upToDate ? "" : "a");
        }
    }

    @Test
    void aCorrectionReachesAllNodesOfAServiceThatIsDown() {
        ServiceState down = changing(sick(0, "a", false), sick(1, "b", false));
        PlanRun first = next(
                        Planner.create("r", "update", ServiceSpec.forUpdate("/db", down.labels()), down, Map.of(), NOW),
                        down)
                .run();
        ServiceState withoutQuorum = changing(sick(0, "a2", true), sick(1, "b", false));

        assertThat(next(next(first, withoutQuorum).run(), withoutQuorum).requests())
                .containsExactly(new Request.Kill("b", false));
    }

    @Test
    void aCorrectionReachesTheNodeAtWhichARestartIsStuck() {
        ServiceState before = state(1, node(0, "a", true));
        PlanRun stuck = next(run("restart", before, Map.of()), before).run();
        ServiceState corrected = changing(sick(0, "a2", false));

        assertThat(next(next(stuck, corrected).run(), corrected).requests())
                .containsExactly(new Request.Kill("a2", false));
    }

    @Test
    void onlyARestoreBeginsWithoutAHealthyNode() {
        ServiceState down = state(1, node(0, "a", false));
        assertThat(Stream.of("restore", "backup").map(operation -> {
                    String plans = "{'plans':{'p':{'phases':[{'name':'p','steps':[{'run':'" + operation
                            + "','on':'one'}]}]}}}";
                    ServiceSpec spec = ServiceSpec.of("/db", Map.of(ServiceSpec.LABEL, plans.replace('\'', '"')));
                    return next(Planner.create("r", "p", spec, down, Map.of(), NOW), down)
                            .run()
                            .steps()
                            .toList()
                            .get(0)
                            .state();
                }))
                .containsExactly(StepRun.State.STARTED, StepRun.State.PENDING);
        assertThat(state(2, node(0, "a", false), node(1, "b", true)).anyNode(true))
                .contains(node(1, "b", true));
    }
}
