package io.slipway.universe.jenkins;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.simulation.jenkins.FakeJenkins;
import io.slipway.testing.RandomSeeds;
import io.slipway.testing.SlowTest;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulates the whole pool on one thread, from its HTTP requests to its state file, with controllers and a cluster that
 * fail and whose responses are late, repeated, invalid or lost.
 */
@SlowTest
class PoolSimulationTest extends SimulatedPool {
    static LongStream seeds() {
        return RandomSeeds.fixed(1, 6, 12);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    @SlowTest
    void runsEveryBuildAndCleansUpDespiteFailures(long seed) {
        setUp(seed, TEMPLATES);
        cluster.machine(8, 16_384);
        cluster.machine(8, 16_384);
        jenkins.faults = 60;
        cluster.failingAgents = 50;
        if (seed % 2 == 0) {
            jenkins.foreign("mac", "jdk17");
        }
        for (int round = 0; round < 120; round++) {
            disturb();
            run(Duration.ofMillis(random.nextInt(20_000)));
        }
        jenkins.down = false;
        jenkins.faults = 0;
        cluster.failingAgents = 0;
        while (cluster.machines() < 2) {
            cluster.machine(8, 16_384);
        }

        time.until(() -> jenkins.queue().isEmpty() && jenkins.building() == 0, Duration.ofMinutes(40));
        time.until(() -> jenkins.nodes().isEmpty() && cluster.tasks().isEmpty(), Duration.ofMinutes(12));
        run(Duration.ofSeconds(30));

        assertThat(status().agents()).isEmpty();
        assertThat(cluster.holdsOffers()).as("offers held while idle").isFalse();
        assertThat(jenkins.lostBuilds).noneMatch(build -> build.contains("deleted"));
    }

    private void disturb() {
        int fate = random.nextInt(100);
        if (fate < 60) {
            for (int i = random.nextInt(6); i > 0; i--) {
                String label = LABELS[random.nextInt(LABELS.length)];
                long millis = random.nextBoolean() ? random.nextInt(500) : random.nextInt(90_000);
                jenkins.build("job" + random.nextInt(5), label, Duration.ofMillis(millis));
            }
        } else if (fate < 68) {
            restartPool(random.nextBoolean() ? TEMPLATES : TEMPLATES.replace("1024", "2048"));
        } else if (fate < 74) {
            cluster.disconnect();
        } else if (fate < 82) {
            cluster.crashTask();
        } else if (fate < 86 && cluster.machines() > 1) {
            cluster.loseMachine();
        } else if (fate < 90 && cluster.machines() < 3) {
            cluster.machine(8, 16_384);
        } else if (fate < 94) {
            jenkins.down = !jenkins.down;
        } else if (fate < 97) {
            jenkins.restart(Duration.ofSeconds(10 + random.nextInt(60)), Duration.ofSeconds(random.nextInt(20)));
        }
    }

    @Test
    void startsAllAgentsAtOnceAndRemovesThemAfterTheirIdleTime() {
        setUp(1, TEMPLATES.replace("\"maximum\":6", "\"maximum\":20"));
        for (int i = 0; i < 4; i++) {
            cluster.machine(8, 16_384);
        }
        time.advance(Duration.ofSeconds(10));
        for (int i = 0; i < 20; i++) {
            jenkins.build("job" + i, "linux", Duration.ofSeconds(30));
        }
        long queued = time.nanoTime();

        time.until(() -> cluster.tasks().size() == 20, Duration.ofMillis(1500));
        time.until(() -> jenkins.building() == 20, Duration.ofSeconds(5));
        Duration waited = Duration.ofNanos(time.nanoTime() - queued);
        assertThat(waited).as("with an agent that takes up to 2.3 s").isLessThan(Duration.ofMillis(4300));

        time.until(() -> jenkins.building() == 0, Duration.ofSeconds(40));
        time.until(() -> cluster.tasks().isEmpty(), Duration.ofSeconds(125));
        assertThat(jenkins.nodes()).isEmpty();
        assertThat(jenkins.lostBuilds).isEmpty();
    }

    /** If only one node has a step's label, Jenkins reports the node's name instead. */
    @ParameterizedTest
    @CsvSource({"jdk17, big", "jdk17 && !docker, linux", "clean, once"})
    void pipelineStepGetsAnAgentWhenTheOnlyOtherNodeIsBusy(String label, String template) {
        setUp(11, TEMPLATES);
        jenkins.foreign("mac", "jdk17", "clean");
        jenkins.build("long", "mac", Duration.ofHours(2));
        jenkins.build("step", label, Duration.ofMinutes(1), true);
        cluster.machine(8, 16_384);

        time.until(() -> jenkins.building() == 2, Duration.ofSeconds(20));
        run(Duration.ofSeconds(5));
        assertThat(jenkins.nodes())
                .singleElement(InstanceOfAssertFactories.STRING)
                .startsWith("slipway-" + template);
    }

    @Test
    void changedLabelsReachTheController() {
        setUp(12, TEMPLATES);
        jenkins.foreign("mac", "gpu");
        jenkins.build("long", "mac", Duration.ofHours(2));
        jenkins.build("step", "gpu", Duration.ofMinutes(1), true);
        cluster.machine(8, 16_384);
        time.advance(Duration.ofSeconds(20));
        assertThat(cluster.tasks()).isEmpty();

        restartPool(TEMPLATES.replace("\"docker\"", "\"docker\",\"gpu\""));
        time.until(() -> jenkins.building() == 2, Duration.ofSeconds(20));
        run(Duration.ofSeconds(5));
        assertThat(jenkins.placeholders()).as("one for each template").hasSize(3);
    }

    @Test
    void ticketIsValidUntilTheCredentialWasReturned() {
        setUp(14, TEMPLATES);
        cluster.machine(8, 16_384);
        Map<String, String> tickets = new LinkedHashMap<>();
        cluster.pool = (agent, ticket) -> {
            tickets.put(agent, ticket);
            return new CompletableFuture<>();
        };
        jenkins.build("a", "linux", Duration.ofMinutes(1));
        time.until(() -> !tickets.isEmpty() && !jenkins.nodes().isEmpty(), Duration.ofSeconds(20));
        time.advance(Duration.ofSeconds(1));
        String agent = jenkins.nodes().iterator().next();
        String ticket = tickets.get(agent);

        jenkins.down = true;
        assertThat(redeemed(agent, ticket)).isCompletedExceptionally();
        jenkins.down = false;
        assertThat(redeemed(agent, ticket).join()).isPresent();
        assertThat(redeemed(agent, ticket).join()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void removesAgentsAndNodesOnlyWhenItsAppWasRemoved(boolean uninstalled) {
        setUp(15, TEMPLATES);
        jenkins.foreign("mac", "jdk17");
        cluster.machine(8, 16_384);
        jenkins.build("a", "linux", Duration.ofMinutes(9));
        jenkins.build("b", "once", Duration.ofMinutes(9));
        time.until(() -> jenkins.building() == 2, Duration.ofSeconds(20));
        jenkins.build("c", "big", Duration.ofMinutes(9));
        time.until(() -> jenkins.nodes().size() == 3, Duration.ofSeconds(20)); // its agent is starting
        Set<String> agents = jenkins.nodes();

        appRemoved = uninstalled;
        CompletableFuture<Boolean> shutDown = pool.shutDown();
        time.until(shutDown::isDone, Duration.ofSeconds(5));
        assertThat(shutDown).isCompletedWithValue(uninstalled);
        time.advance(Duration.ofSeconds(1));
        loop.crash();
        cluster.forget();
        time.advance(Duration.ofSeconds(20));

        assertThat(jenkins.nodes()).isEqualTo(uninstalled ? Set.of() : agents);
        assertThat(cluster.tasks()).isEqualTo(uninstalled ? Set.of() : agents);
        assertThat(jenkins.placeholders()).hasSize(uninstalled ? 0 : 3);
        assertThat(second.placeholders()).hasSize(uninstalled ? 0 : 3);
    }

    private CompletableFuture<Optional<String>> redeemed(String agent, String ticket) {
        CompletableFuture<Optional<String>> answer = pool.redeem(agent, ticket);
        time.until(answer::isDone, Duration.ofSeconds(1));
        return answer;
    }

    @Test
    void severalControllersShareTheAgentsOfATemplate() {
        setUp(13, TEMPLATES);
        cluster.machine(16, 32_768);
        for (int i = 0; i < 5; i++) {
            jenkins.build("one" + i, "linux", Duration.ofSeconds(20));
            second.build("two" + i, "linux", Duration.ofSeconds(20));
        }

        time.until(() -> jenkins.building() + second.building() == 6, Duration.ofSeconds(20));
        run(Duration.ofMinutes(3));
        assertThat(jenkins.done).hasSize(5);
        assertThat(second.done).hasSize(5);
        assertThat(status().jobs()).containsKeys("one0", "two0");
    }

    @Test
    void unreachableControllerKeepsItsAgentsAndGetsNoNewOnes() {
        setUp(2, TEMPLATES);
        cluster.machine(8, 16_384);
        jenkins.build("job", "linux", Duration.ofMinutes(30));
        time.until(() -> jenkins.building() == 1, Duration.ofSeconds(20));
        Set<String> before = cluster.tasks();

        jenkins.down = true;
        jenkins.build("other", "linux", Duration.ofMinutes(1));
        time.advance(Duration.ofMinutes(10));

        assertThat(cluster.tasks()).isEqualTo(before);
        assertThat(status().controllers().get(0).problem()).isEqualTo("GET http://ci/jenkins/api: connection refused");

        jenkins.down = false;
        time.until(() -> jenkins.building() == 2, Duration.ofSeconds(30));
        assertThat(cluster.tasks()).containsAll(before);
    }

    @Test
    @SlowTest
    void sendsLessThanTwoRequestsASecondWithAHundredAgents() {
        setUp(3, TEMPLATES.replace("\"maximum\":6", "\"maximum\":100"));
        for (int i = 0; i < 13; i++) {
            cluster.machine(8, 16_384);
        }
        for (int i = 0; i < 100; i++) {
            jenkins.build("job" + i, "linux", Duration.ofMinutes(5));
        }
        time.until(() -> jenkins.building() == 100, Duration.ofSeconds(30));
        long before = jenkins.requests;
        for (int minute = 0; minute < 10; minute++) {
            for (int i = 0; i < 20; i++) {
                jenkins.build("job" + i, "linux", Duration.ofMinutes(5));
            }
            time.advance(Duration.ofMinutes(1));
        }

        assertThat((jenkins.requests - before) / 600.0).isLessThan(2);
    }

    @Test
    void reportsWhyBuildsWait() {
        setUp(4, TEMPLATES.replace("\"cpus\":4,\"mem\":8192", "\"cpus\":4,\"mem\":65536"));
        cluster.machine(8, 16_384);
        jenkins.build("a", "gpu", Duration.ofMinutes(1));
        jenkins.build("b", "docker", Duration.ofMinutes(1));
        time.advance(Duration.ofSeconds(45));

        Map<String, String> reasons = new LinkedHashMap<>();
        status().controllers()
                .get(0)
                .queue()
                .forEach(waiting -> reasons.put(waiting.item().job(), waiting.reason()));
        assertThat(reasons)
                .containsEntry("a", "no template has the label 'gpu'")
                .containsEntry("b", "template 'big' needs 64 GB; the largest agent has 16 GB");
        assertThat(jenkins.nodes()).isEmpty();
    }

    @Test
    void reportsThatBuildsWaitForQuota() {
        setUp(4, TEMPLATES);
        jenkins.build("b", "docker", Duration.ofMinutes(1));
        time.advance(Duration.ofSeconds(45));
        assertThat(status().controllers().get(0).queue().get(0).reason())
                .startsWith("the cluster has no free resources");

        roles = "{\"roles\":[{\"name\":\"jenkins\",\"quota\":{\"limit\":{\"cpus\":2},\"consumed\":{\"cpus\":0}}}]}";
        time.advance(Duration.ofSeconds(45));
        assertThat(status().controllers().get(0).queue().get(0).reason())
                .startsWith("the quota of role 'jenkins' does not allow 4 CPU, 8 GB more: 0.0 of 2.0 CPUs are in use");
    }

    @Test
    void backsOffWhenAgentsNeverConnectAndReportsTheirLog() {
        setUp(5, TEMPLATES);
        cluster.machine(8, 16_384);
        cluster.failingAgents = 1000;
        jenkins.build("a", "linux", Duration.ofMinutes(1));
        time.advance(Duration.ofMinutes(30));

        assertThat(status().templates().get(0).problem())
                .contains("did not connect within 120 s")
                .contains("Connection refused");
        assertThat(jenkins.nodes()).hasSizeLessThanOrEqualTo(1);

        cluster.failingAgents = 0;
        time.until(() -> jenkins.building() == 1, Duration.ofMinutes(13));
        time.advance(Duration.ofSeconds(5));
        assertThat(status().templates().get(0).problem()).isNull();
    }

    @Test
    void drainedMachineFinishesItsBuild() {
        setUp(6, TEMPLATES);
        cluster.machine(8, 16_384);
        jenkins.build("short", "linux", Duration.ofSeconds(1));
        jenkins.build("long", "linux", Duration.ofMinutes(1));
        time.until(() -> jenkins.done.size() == 1 && jenkins.building() == 1, Duration.ofSeconds(20));

        cluster.drainMachine();
        cluster.machine(8, 16_384);

        time.advance(Duration.ofSeconds(10));
        assertThat(cluster.tasks()).hasSize(1);
        assertThat(jenkins.building()).isOne();
        jenkins.build("next", "linux", Duration.ofSeconds(1));
        time.until(() -> jenkins.done.size() == 2, Duration.ofSeconds(10));
        time.until(() -> jenkins.done.size() == 3, Duration.ofMinutes(1));
        assertThat(jenkins.lostBuilds).isEmpty();
    }

    @Test
    void oneShotAgentIsReplacedOnlyWhenTheNextBuildWaits() {
        setUp(8, TEMPLATES);
        cluster.machine(8, 16_384);
        jenkins.build("a", "clean", Duration.ofSeconds(30));
        time.until(() -> jenkins.building() == 1, Duration.ofSeconds(20));
        String first = jenkins.nodes().iterator().next();
        time.advance(Duration.ofSeconds(10));
        assertThat(cluster.tasks()).containsExactly(first);

        jenkins.build("b", "clean", Duration.ofSeconds(30));
        time.until(() -> jenkins.done.size() == 2, Duration.ofSeconds(50));
        time.advance(Duration.ofSeconds(5));

        assertThat(jenkins.done.get(1).node()).isNotEqualTo(first);
        assertThat(cluster.tasks()).isEmpty();
        assertThat(jenkins.nodes()).isEmpty();
    }

    /** The fake records a second build on such a node as a mistake. */
    @Test
    void oneShotAgentGetsNoSecondBuildEvenAfterAVeryShortOne() {
        setUp(10, TEMPLATES);
        cluster.machine(8, 16_384);
        for (int i = 0; i < 30; i++) {
            jenkins.build("short", "clean", Duration.ofMillis(i));
        }
        time.until(() -> jenkins.done.size() == 30, Duration.ofMinutes(3));
        run(Duration.ofSeconds(5));

        assertThat(jenkins.done.stream().map(FakeJenkins.Build::node).distinct())
                .hasSize(30);
        assertThat(cluster.tasks()).isEmpty();
    }

    @Test
    void changesNothingWhileItsStateCannotBeSaved() {
        setUp(9, TEMPLATES);
        cluster.machine(8, 16_384);
        time.advance(Duration.ofSeconds(5));
        diskFull = true;
        jenkins.build("a", "linux", Duration.ofSeconds(1));
        time.advance(Duration.ofMinutes(1));
        assertThat(cluster.tasks()).isEmpty();
        assertThat(jenkins.nodes()).isEmpty();

        diskFull = false;
        time.until(() -> jenkins.done.size() == 1, Duration.ofSeconds(20));
    }

    /** For example because its disk is nearly full. */
    @Test
    void nodeTakenOfflineByAMonitorFinishesItsBuildAndIsRemoved() {
        setUp(16, TEMPLATES);
        cluster.machine(8, 16_384);
        jenkins.build("a", "linux", Duration.ofMinutes(2));
        time.until(() -> jenkins.building() == 1, Duration.ofSeconds(20));
        String node = jenkins.nodes().iterator().next();
        jenkins.offlineReason(node, "Disk space is too low. Only 0.5GB left on /tmp.");
        jenkins.build("b", "linux", Duration.ofMinutes(1));

        time.until(() -> jenkins.done.size() == 2, Duration.ofMinutes(3));
        time.until(() -> !jenkins.nodes().contains(node) && !cluster.tasks().contains(node), Duration.ofSeconds(20));
        assertThat(jenkins.lostBuilds).isEmpty();
    }

    @Test
    void doesNotChangeNodesThatUsersTakeOffline() {
        setUp(7, TEMPLATES);
        cluster.machine(8, 16_384);
        jenkins.build("a", "linux", Duration.ofSeconds(1));
        time.until(() -> jenkins.done.size() == 1, Duration.ofSeconds(20));
        String node = jenkins.nodes().iterator().next();
        jenkins.hold(node, true);

        time.advance(Duration.ofMinutes(30));
        assertThat(jenkins.nodes()).containsExactly(node);
        assertThat(cluster.tasks()).containsExactly(node);

        jenkins.hold(node, false);
        time.until(() -> cluster.tasks().isEmpty(), Duration.ofMinutes(3));
    }
}
