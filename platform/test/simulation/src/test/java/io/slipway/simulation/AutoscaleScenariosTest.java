package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.autoscale.AutoscaleApi;
import io.slipway.autoscale.Autoscaler;
import io.slipway.autoscale.measure.Sources;
import io.slipway.endpoints.Prometheus;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.LoopbackTransport;
import io.slipway.json.Json;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.DeploymentInfo;
import io.slipway.marathonapi.PathId;
import io.slipway.replication.LogChannel;
import io.slipway.replication.LogListener;
import io.slipway.replication.ReplicatedLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.scheduler.Scheduler;
import io.slipway.simulation.log.Flaw;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** An app follows a load that rises and falls, while the leader crashes at one step of the autoscaler. */
class AutoscaleScenariosTest {
    private static final PathId APP = PathId.absolute("/web");
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration WINDOW = Duration.ofSeconds(30);
    private static final Duration PERIOD = Duration.ofSeconds(20);
    private static final String DEFINITION = """
        {"cmd":"sleep 1000","cpus":1,"mem":64,"instances":2,
         "autoscale":{"min":1,"max":10,"prometheus":{"query":"work","perInstance":10},
                      "up":{"instances":2,"periodSeconds":20},"down":{"windowSeconds":30}}}""";

    @Test
    @SlowTest
    void theRulesHoldWithAFailoverAtEveryStep() {
        int steps = new Run(-1, 8).riseAndFall();
        assertThat(steps).isGreaterThan(40);
        for (int at = 0; at < steps; at++) {
            try {
                new Run(at, 8).riseAndFall();
            } catch (AssertionError e) {
                throw new AssertionError("the leader crashes at step " + at + ": " + e.getMessage(), e);
            }
        }
        System.out.println("autoscaler: a failover at each of " + steps + " steps");
    }

    @Test
    void anAppWithoutRoomStopsGrowingAndShrinksAgainAfterAFailover() {
        Run run = new Run(-1, 3);
        run.work = OptionalDouble.of(100);
        run.awaitEvent("no-room", "wants 10; room for 3");
        assertThat(run.instances()).isEqualTo(4);
        assertThat(run.masters.isIdle()).isFalse();

        run.failOver();
        run.work = OptionalDouble.of(20);
        run.awaitInstances(2);
    }

    @Test
    void isUnhealthyAfterMinutesWithoutData() {
        Run run = new Run(-1, 8);
        Autoscaler autoscaler = run.autoscalers.get(run.leader());
        run.work = OptionalDouble.empty();
        run.world.pass(Duration.ofMinutes(4));
        assertThat(autoscaler.health().healthy()).isTrue();

        run.world.pass(Duration.ofMinutes(2));
        assertThat(autoscaler.health().healthy()).isFalse();
        assertThat(autoscaler.health().output()).contains("/web", "the query has no value");

        run.work = OptionalDouble.of(20);
        run.world.pass(Duration.ofMinutes(1));
        assertThat(autoscaler.health().healthy()).isTrue();
    }

    @Test
    void withoutDataNothingChangesAndAStoppedAppStaysStopped() {
        Run run = new Run(-1, 8);
        run.work = OptionalDouble.empty();
        run.world.pass(WINDOW.multipliedBy(3));
        assertThat(run.instances()).isEqualTo(2);
        assertThat(run.events).singleElement().asString().contains("no-data", "the query has no value");

        run.work = OptionalDouble.of(40);
        run.answerTime = Duration.ofSeconds(9); // the deployment of the user has ended by then
        run.onQuery = () -> {
            run.onQuery = () -> {};
            var unused = run.leader().put("/web", "{\"instances\":0}");
        };
        run.world.pass(Duration.ofMinutes(1));
        assertThat(run.instances())
                .as("a decision about the app as it was before must not start it")
                .isZero();
        run.awaitEvent("paused", "the app is stopped");
    }

    @Test
    void theDeploymentOfAUserIsNeverCancelled() {
        Run run = new Run(-1, 3);
        var unused = run.leader().put("/web", "{\"cpus\":100}");
        run.world.until("it is deployed", () -> !run.masters.isIdle(), TIMEOUT);
        List<String> stuck = run.deployments();

        run.work = OptionalDouble.of(40);
        run.awaitEvent("deployment", "it waits for a deployment");
        run.work = OptionalDouble.of(0);
        run.world.pass(WINDOW.multipliedBy(3));

        assertThat(run.instances()).isEqualTo(2);
        assertThat(run.deployments()).isEqualTo(stuck);
    }

    @Test
    void tasksThatFailKeepAnAppFromGrowing() {
        Run run = new Run(-1, 8);
        for (int i = 0; i < 3; i++) {
            run.world
                    .agents()
                    .get(0)
                    .tasks()
                    .filter(SimulatedTask::isAlive)
                    .findFirst()
                    .orElseThrow()
                    .fail();
            run.world.pass(Duration.ofSeconds(20));
        }
        run.work = OptionalDouble.of(40);
        run.awaitEvent("crash-loop", "3 tasks have failed");
        assertThat(run.instances()).isEqualTo(2);
        run.awaitInstances(4);
    }

    /** One cluster. The steps are queries, requests to the scheduler and appends to the log, each with its answer. */
    private static final class Run {
        final World world = new World(11, new Masters.Plan(3, false, Flaw.NONE));
        final Masters masters = world.masters();
        final List<String> events = new ArrayList<>();
        OptionalDouble work = OptionalDouble.of(20);
        Duration answerTime = Duration.ofMillis(500);
        Runnable onQuery = () -> {};
        private final Map<MasterNode, Autoscaler> autoscalers = new HashMap<>();
        private final int failAt;
        private int step;
        private boolean counting;
        private Instant lastHigh = Instant.EPOCH;

        Run(int failAt, int cpus) {
            this.failAt = failAt;
            masters.nodes()
                    .forEach(node -> node.restartWith(
                            (context, log, marathon, scheduler) -> start(node, context, log, scheduler)));
            world.addAgents(1, "cpus:" + cpus + ";mem:1024;disk:1000;ports:[31000-31999]");
            masters.killBudget().allow("/web", 5);
            world.until("a master leads", () -> masters.leader() != null && leader().schedulerLeads(), TIMEOUT);
            var unused = leader().put("/web", DEFINITION);
            awaitInstances(2);
        }

        private void start(MasterNode node, ComponentContext context, ReplicatedLog log, Scheduler scheduler) {

            Prometheus prometheus = query -> stepping(() -> {
                onQuery.run();
                lastHigh = work.orElse(0) > 10 ? world.time().now() : lastHigh;
                return new CompletableFuture<OptionalDouble>().completeAsync(() -> work, answer -> {
                    var unused = context.loop().schedule(answerTime, answer);
                });
            });
            HttpTransport none =
                    new LoopbackTransport(request -> CompletableFuture.completedFuture(HttpResponse.empty(404)));
            autoscalers.put(
                    node,
                    new Autoscaler(
                            new ComponentContext(
                                    context.loop(),
                                    context.ids(),
                                    context.metrics(),
                                    (kind, fields) -> events.add(kind + " " + String.join(" ", fields))),
                            new SteppingLog(log),
                            new SchedulerSteps(scheduler.view(), this::stepping),
                            scheduler.endpoints(),
                            scheduler.api()::isLeading,
                            new Sources(
                                    agent -> CompletableFuture.completedFuture(Optional.empty()),
                                    scheduler.proxies(),
                                    none,
                                    prometheus)));
        }

        /** After a crash at the first step, the call is made but does not last; at the second, its answer is lost. */
        private <T> CompletableFuture<T> stepping(Supplier<CompletableFuture<T>> call) {
            CompletableFuture<T> answer = call.get();
            step();
            return answer.whenComplete((result, failure) -> step());
        }

        private void step() {
            if (counting && step++ == failAt) {
                failOver();
            }
        }

        void failOver() {
            MasterNode leader = leader();
            leader.crash();
            leader.startAfter(Duration.ofSeconds(20));
        }

        /** Returns the number of steps. */
        int riseAndFall() {
            counting = true;
            work = OptionalDouble.of(60);
            awaitInstances(6);
            work = OptionalDouble.of(10);
            awaitInstances(1);
            counting = false;
            assertThat(step).isGreaterThan(failAt);
            world.pass(Duration.ofSeconds(3)); // a new leader finds out what became of the last change

            List<Instant> made =
                    leader().apps().appVersions(APP).stream().sorted().toList();
            assertThat(made.stream()
                            .map(version -> leader().apps()
                                    .appAt(APP, version)
                                    .orElseThrow()
                                    .instances()))
                    .containsExactly(2, 4, 6, 1);
            assertThat(Duration.between(made.get(1), made.get(2))).isGreaterThan(PERIOD.minusSeconds(1));
            assertThat(Duration.between(lastHigh, made.get(3))).isBetween(WINDOW, WINDOW.plusSeconds(45));
            CompletableFuture<HttpResponse.Full> shown = new LoopbackTransport(
                            new AutoscaleApi(autoscalers.get(leader())))
                    .send(HttpRequest.get("/slipway/v1/autoscale/web"));
            world.until("the leader answers", shown::isDone, TIMEOUT);
            assertThat(Json.parse(shown.join().body()).path("changes").findValuesAsText("to"))
                    .containsExactly("4", "6", "1");
            assertThat(events.stream().filter(event -> event.startsWith("autoscale-changed")))
                    .doesNotHaveDuplicates()
                    .hasSizeGreaterThanOrEqualTo(failAt < 0 ? 3 : 2);
            return step;
        }

        MasterNode leader() {
            return Objects.requireNonNull(masters.leader(), "nobody leads");
        }

        int instances() {
            return leader().apps().root().app(APP).map(AppDefinition::instances).orElse(-1);
        }

        List<String> deployments() {
            return leader().apps().deployments().stream()
                    .map(DeploymentInfo::id)
                    .toList();
        }

        void awaitInstances(int count) {
            world.until(
                    count + " instances run",
                    () -> masters.isIdle()
                            && instances() == count
                            && world.agents().get(0).alive().size() == count,
                    TIMEOUT);
        }

        void awaitEvent(String rule, String reason) {
            world.until(
                    "an event with '" + reason + "'",
                    () -> events.stream().anyMatch(event -> event.contains("rule " + rule) && event.contains(reason)),
                    TIMEOUT);
        }

        private final class SteppingLog implements ReplicatedLog {
            private final ReplicatedLog log;

            SteppingLog(ReplicatedLog log) {
                this.log = log;
            }

            @Override
            public LogChannel join(String name, LogListener listener) {
                LogChannel channel = log.join(name, listener);
                return new LogChannel() {
                    @Override
                    public int maxAppendBytes() {
                        return channel.maxAppendBytes();
                    }

                    @Override
                    public CompletableFuture<Void> append(long term, List<byte[]> records) {
                        return stepping(() -> channel.append(term, records));
                    }
                };
            }

            @Override
            public void start() {
                log.start();
            }

            @Override
            public void close() {
                log.close();
            }
        }
    }
}
