package io.slipway.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.release.ReleaseStatus.State;
import io.slipway.scheduler.warmup.PortProber;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without a health check, an old instance stays until the new one has run for a while and accepts connections. */
class WarmupTest {
    private static final String WEB = "{'id':'/web','cmd':'old','labels':{'DCOS_SERVICE_NAME':'web'}}";
    private static final String UNDECLARED =
            "{'id':'/web','cmd':'old','portDefinitions':[],'labels':{'SLIPWAY_ALL_PORTS':'true'}}";
    private static final String POD = "{'id':'/web','containers':[{'name':'a','resources':{'cpus':0.1,'mem':32},"
            + "'exec':{'command':{'shell':'old'}},'endpoints':[{'name':'http','hostPort':0}]}]}";

    private final ReleaseCluster releases = new ReleaseCluster();
    private final TestCluster cluster = releases.cluster;
    private final Set<String> listening = new HashSet<>(Set.of("old"));

    WarmupTest() {
        connect();
    }

    private void connect() {
        cluster.scheduler()
                .probePortsWith((agent, id, ports) -> CompletableFuture.completedFuture(Optional.of(
                        releases.tasks().stream()
                                        .anyMatch(task -> task.info.taskId().equals(id)
                                                && listening.contains(
                                                        task.info.command().value()))
                                ? ports
                                : Set.of())));
    }

    private List<String> commandsAfter(int seconds) {
        cluster.advance(Duration.ofSeconds(seconds));
        return releases.tasks().stream()
                .map(task -> task.info.command().value())
                .sorted()
                .toList();
    }

    private void change(String policy, String app) {
        releases.live(app);
        releases.start(policy, app.replace("old", "new"));
    }

    @ParameterizedTest
    @ValueSource(strings = {WEB, POD, UNDECLARED})
    void theOldInstanceStaysUntilTheNewOneListensAlsoAfterAFailover(String app) {
        change("", app);
        assertThat(commandsAfter(15)).containsExactly("new", "old");
        releases.failOver();
        connect();
        assertThat(commandsAfter(25)).containsExactly("new", "old");
        listening.add("new");
        assertThat(commandsAfter(15)).containsExactly("new");
        assertThat(releases.status().state()).isEqualTo(State.LIVE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "'autoRollback':false,"})
    void aVersionThatEndsAtOnceStopsNothing(String policy) {
        listening.add("new");
        cluster.master.tasks.behaviour =
                task -> "new".equals(task.command().value()) ? FakeTasks.Behaviour.FAIL : FakeTasks.Behaviour.RUN;
        change(policy, WEB);
        FakeTasks.FakeTask old = releases.tasks().get(0);
        assertThat(releases.end().state()).isEqualTo(policy.isEmpty() ? State.ROLLED_BACK : State.FAILED);
        assertThat(commandsAfter(120)).contains("old");
        assertThat(old.live()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"never listens", "udp", "earlier agent"})
    void whatCannotBeProbedOnlyHasToRun(String kind) {
        if (kind.equals("never listens")) {
            listening.clear();
        } else if (kind.equals("earlier agent")) {
            cluster.scheduler().probePortsWith(PortProber.NONE);
        }
        change(
                "",
                "{'id':'/web','cmd':'old'" + (kind.equals("udp") ? ",'portDefinitions':[{'protocol':'udp'}]}" : "}"));
        assertThat(commandsAfter(4)).containsExactly("new", "old");
        assertThat(commandsAfter(6)).containsExactly("new");
    }

    @Test
    void aServiceThatNeverListensIsLate() {
        change("", WEB);
        assertThat(releases.end().problem().message())
                .endsWith("instance 1 of /web does not accept connections at the address of its node");
        assertThat(commandsAfter(60)).contains("old");
    }

    @Test
    void anAppBehindNoProxyMayStopListening() {
        change("", POD);
        assertThat(releases.end().state()).isEqualTo(State.LIVE);
    }

    @Test
    void aCanaryGetsNoRequestsBeforeItListens() {
        change("'strategy':'canary',", WEB);
        commandsAfter(30);
        assertThat(releases.status().stage().weight()).isZero();
        listening.add("new");
        commandsAfter(5);
        assertThat(releases.status().stage().weight()).isPositive();
    }

    @Test
    void theOldInstanceStaysUntilEdgeHasCheckedTheNewOneAgain() {
        change("", WEB.replace("DCOS_SERVICE_NAME", "HAPROXY_GROUP"));
        commandsAfter(15);
        listening.add("new");
        commandsAfter(2);
        assertThat(cluster.scheduler().snapshot().instances().get(TestCluster.id("/web")))
                .hasSize(2)
                .noneMatch(Instance::isToBeKilled);

        assertThat(commandsAfter(15)).containsExactly("new");
    }
}
