package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.Task;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.simulation.log.Flaw;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Instances with persistent volumes get other resources on the agent that has their data. */
class ResizingTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final World world = new World(3, new Masters.Plan(1, false, Flaw.NONE));

    @BeforeEach
    void start() {
        world.addAgents(1, "cpus:8;mem:1000;disk:1000;ports:[31000-31009]");
        world.masters().killBudget().allow("/db", 100);
        world.masters().killBudget().allow("/other", 100);
        world.pass(Duration.ofSeconds(30));
        put("/db", "'cmd':'sleep 1','instances':4,'cpus':1,'mem':100," + volume(100));
        settle();
    }

    private static String volume(int size) {
        return "'container':{'type':'MESOS','volumes':[{'containerPath':'data','mode':'RW','persistent':{'size':" + size
                + "}}]}";
    }

    private MasterNode leader() {
        return Objects.requireNonNull(world.masters().leader());
    }

    private void put(String app, String fields) {
        CompletableFuture<?> answer = leader().put(app, ("{" + fields + "}").replace('\'', '"'));
        world.until("the answer", answer::isDone, TIMEOUT);
        answer.join();
    }

    private List<Task> running() {
        return leader().apps().tasks(PathId.absolute("/db")).stream()
                .filter(Task::isRunning)
                .toList();
    }

    /** Waits for the deployment, and returns the fewest instances that ran meanwhile. */
    private int settle() {
        int[] fewest = {Integer.MAX_VALUE};
        world.until(
                "/db is deployed",
                () -> {
                    fewest[0] = Math.min(fewest[0], running().size());
                    return !leader().apps().deploymentsByApp().containsKey(PathId.absolute("/db"));
                },
                TIMEOUT);
        world.pass(Duration.ofSeconds(3));
        return fewest[0];
    }

    private double used(String name) {
        return world.agents().get(0).used().amount(name);
    }

    @Test
    void instancesGrowOneAtATimeAndKeepTheirVolumesAndPorts() {
        List<Task> before = running();
        put("/other", "'cmd':'sleep 1','cpus':4.5,'mem':32"); // fits only while an instance is down

        put("/db", "'cpus':2,'mem':250,'portDefinitions':[{'port':0},{'port':0}]," + volume(250));

        assertThat(settle()).isEqualTo(3);
        assertThat(List.of(used("cpus"), used("mem"), used("disk"))).containsExactly(8.0, 1000.0, 1000.0);
        assertThat(running()).zipSatisfy(before, (now, then) -> {
            assertThat(now.localVolumes()).isEqualTo(then.localVolumes());
            assertThat(now.ports()).hasSize(2).startsWith(then.ports().get(0));
        });
    }

    @Test
    void aChangeThatDoesNotFitIsRefusedBeforeAnythingStops() {
        List<Task> before = running();

        Map.of(
                        "'mem':251",
                        "247 MiB of memory free, 4 less than the 251",
                        "'cpus':6",
                        "5 CPUs free",
                        volume(300),
                        "at most 100 MiB for volume 'data'",
                        volume(99),
                        "cannot shrink from 100 to 99",
                        "'requirePorts':true,'portDefinitions':[{'port':80}]",
                        "does not have port 80 free")
                .forEach((change, reason) -> assertThatThrownBy(() -> put("/db", change))
                        .cause()
                        .isInstanceOfSatisfying(
                                ValidationFailure.class,
                                failure -> assertThat(failure.violations().toString())
                                        .contains(reason)));

        settle();
        assertThat(running()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}"})
    void instancesKeepRunningIfOthersTakeTheResourcesAndTheChangeCanBeTakenBack(String plans) {
        put("/db", "'mem':250,'labels':{'SLIPWAY_SERVICE_PLANS':'" + plans + "'}," + volume(200));
        put("/other", "'cmd':'sleep 1','cpus':0.1,'mem':200");
        world.pass(TIMEOUT);

        assertThat(running()).hasSize(4);
        assertThat(used("disk")).isEqualTo(600);
        assertThat(leader().apps().deployments().get(0).reasonsInWords().toString())
                .contains("keeps running until its new version can start", "50 less than the 250");

        put("/db", "'mem':100," + volume(100));
        settle();
        assertThat(used("disk")).isEqualTo(400);
        put("/db", volume(250));
        settle();
        assertThat(used("disk")).isEqualTo(1000);
    }
}
