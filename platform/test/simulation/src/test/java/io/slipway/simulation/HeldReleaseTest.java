package io.slipway.simulation;

import static io.slipway.simulation.CombinedCluster.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.release.ReleaseStatus;
import io.slipway.scheduler.release.Stage;
import io.slipway.simulation.CombinedCluster.Running;
import io.slipway.testing.RandomSeeds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Only a promotion moves a held release forward, whatever else is done to its app, and an abort always ends. */
class HeldReleaseTest {
    private static final int WEIGHT = 20;

    private CombinedCluster cluster;
    private CombinedRules rules;
    private Faults dice;
    private boolean held;
    private int instances = 3;
    private int others = 1;
    private List<String> restarted = List.of();

    static LongStream seeds() {
        return RandomSeeds.of(RandomSeeds.fixed(2, 2, 30), 1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void bothVersionsAndTheirSharesStay(long seed) {
        cluster = new CombinedCluster(seed);
        rules = new CombinedRules(cluster);
        dice = cluster.world.faults();
        hold();
        for (int round = 0; round < 12; round++) {
            disturb();
            pass(dice.below(8));
            if (dice.chance(0.5)) {
                until("both versions have their instances", this::isSettled);
            }
        }
        held = false;
        boolean aborts = seed % 3 != 0;
        send(
                "POST",
                "/slipway/v1/releases/" + release().orElseThrow().id() + (aborts ? "/abort" : "/promote?step=1"),
                "");
        until("all has ended", () -> rules.unfinished().isEmpty());

        assertThat(release().orElseThrow().status().state())
                .isEqualTo(aborts ? ReleaseStatus.State.ROLLED_BACK : ReleaseStatus.State.LIVE);
        assertThat(running(aborts ? "old" : "new")).hasSize(instances);
    }

    private static String web(String command) {
        return """
                {"id":"/shop/web","cmd":"%s","cpus":0.1,"mem":32,"instances":3,"env":{"STATUS":"200"},
                "maxLaunchDelaySeconds":2,"portDefinitions":[{"port":0,"name":"http"}],
                "labels":{"DCOS_SERVICE_NAME":"web","DCOS_SERVICE_SCHEME":"http","DCOS_SERVICE_PORT_INDEX":"0"}}""".formatted(command);
    }

    private void hold() {
        send("POST", "/v2/groups", "{\"id\":\"/shop\",\"enforceRole\":true}");
        send("POST", "/v2/apps", web("old"));
        send("POST", "/v2/apps", "{\"id\":\"/shop/other\",\"cmd\":\"other\",\"cpus\":0.1,\"mem\":32}");
        until("the old version runs", () -> rules.unfinished().isEmpty());
        send("POST", "/slipway/v1/releases", """
                {"strategy":"canary","maxFailures":0,"keepOldSeconds":0,"checks":[],
                "steps":[{"weight":%d,"holdSeconds":0,"approval":true}],"apps":[%s]}""".formatted(WEIGHT, web("new")));
        until(
                "it is held",
                () -> release()
                        .filter(one -> one.status().stage().phase() == Stage.Phase.HOLDING)
                        .isPresent());
        held = true;
    }

    private void disturb() {
        String force = "?force=" + dice.chance(0.5);
        switch (dice.below(6)) {
            case 0, 1 -> {
                instances = instances > 0 && dice.chance(0.5) ? 0 : 1 + dice.below(7);
                send("PATCH", "/v2/apps" + WEB + force, "{\"instances\":" + instances + "}");
            }
            case 2 -> { // a changed secret sends the same request
                List<String> before = all().stream().map(Running::id).toList();
                int status = cluster.send("POST", "/v2/apps" + WEB + "/restart" + force, "{}")
                        .status();
                restarted = status == 200 ? before : restarted;
            }
            case 3 -> {
                if (dice.chance(0.4)) {
                    instances = 1 + dice.below(7);
                    restarted = List.of(); // it cancels the deployment that restarts them
                    send("PATCH", "/v2/apps?force=true", """
                            [{"id":"/shop/web","instances":%d},{"id":"/shop/other","instances":%d}]""".formatted(instances, ++others));
                }
            }
            case 4 ->
                all().stream()
                        .skip(dice.below(3))
                        .findFirst()
                        .ifPresent(one -> one.task().fail());
            default -> {
                MasterNode leader = cluster.leader().orElseThrow().node();
                cluster.note(leader + " ends");
                leader.crash();
                leader.startAfter(Duration.ofSeconds(2));
                pass(20);
            }
        }
    }

    private void send(String method, String path, String body) {
        assertThat(cluster.send(method, path, body).status()).as(story()).isBetween(200, 201);
    }

    private String story() {
        return String.join("\n", cluster.story);
    }

    private Optional<Release> release() {
        return cluster.leader().stream()
                .flatMap(leader -> leader.node().apps().releases().stream())
                .findFirst();
    }

    private List<Running> all() {
        return cluster.processes().stream().filter(one -> one.isOf(WEB)).toList();
    }

    private List<Running> running(String command) {
        return all().stream()
                .filter(one -> command.equals(one.task().info().command().value()))
                .toList();
    }

    private boolean isSettled() {
        return running("old").size() == instances
                && running("new").size() == (instances * WEIGHT + 99) / 100
                && all().stream().noneMatch(one -> restarted.contains(one.id()));
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            cluster.world.pass(Duration.ofSeconds(1));
            rules.check();
            release().filter(any -> held).map(Release::status).ifPresent(status -> {
                assertThat(status.isStaged()).as(story()).isTrue();
                assertThat(status.stage())
                        .as(story())
                        .extracting(Stage::phase, Stage::weight)
                        .containsExactly(Stage.Phase.HOLDING, WEIGHT);
            });
        }
    }

    private void until(String what, BooleanSupplier condition) {
        for (int second = 0; !condition.getAsBoolean(); second++) {
            assertThat(second).as("seconds until %s, after:\n%s", what, story()).isLessThan(150);
            pass(1);
        }
    }
}
