package io.slipway.universe.spark.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.universe.framework.Sharing;
import io.slipway.universe.spark.driver.Driver.State;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DriversTest {
    private static final long MUCH = 1_000_000;

    private final Drivers drivers = new Drivers(List.of(), "", Sharing.NONE);

    private Driver submit(String id, String... properties) {
        Map<String, String> all = new HashMap<>();
        for (int i = 0; i < properties.length; i += 2) {
            all.put(properties[i], properties[i + 1]);
        }
        return drivers.submit(id, new Submission("http://h/a.jar", "a.Main", List.of(), all, Map.of()), 0);
    }

    private State state(String id) {
        return drivers.find(id).orElseThrow().state();
    }

    @Test
    void followsADriverToItsEnd() {
        submit("d");
        assertThat(drivers.pending(MUCH, MUCH, 0)).hasSize(1);
        Driver launched = drivers.launch("d", "agent", "host", 1);
        assertThat(launched.task()).isEqualTo("d.1");
        assertThat(drivers.pending(MUCH, MUCH, 0)).isEmpty();

        drivers.running(launched, 2);
        assertThat(state("d")).isEqualTo(State.RUNNING);
        drivers.ended(drivers.byTask("d.1").orElseThrow(), 0, "", 3);
        assertThat(state("d")).isEqualTo(State.FINISHED);
    }

    @Test
    void restartsSupervisedDriversWithGrowingPauses() {
        submit("d", Submission.SUPERVISE, "true");
        long now = 0;
        for (long pause : new long[] {1000, 2000, 4000}) {
            drivers.ended(drivers.launch("d", "agent", "host", now), 1, "failed", now);
            assertThat(state("d")).isEqualTo(State.RELAUNCHING);
            assertThat(drivers.pending(MUCH, MUCH, now + pause - 1)).isEmpty();
            now += pause;
            assertThat(drivers.pending(MUCH, MUCH, now)).hasSize(1);
        }
        drivers.ended(drivers.launch("d", "agent", "host", now), null, "lost", now);
        assertThat(state("d")).isEqualTo(State.RELAUNCHING);
    }

    @Test
    void doesNotRestartOthers() {
        submit("d");
        drivers.ended(drivers.launch("d", "agent", "host", 0), 1, "why", 0);
        assertThat(state("d")).isEqualTo(State.FAILED);
        assertThat(drivers.find("d").orElseThrow().message()).isEqualTo("why");
    }

    @Test
    void killsDriversInEveryState() {
        submit("waiting");
        assertThat(drivers.kill("waiting", 0)).isTrue();
        assertThat(state("waiting")).isEqualTo(State.KILLED);
        assertThat(drivers.kill("waiting", 0)).isFalse();

        submit("running", Submission.SUPERVISE, "true");
        drivers.running(drivers.launch("running", "agent", "host", 0), 0);
        assertThat(drivers.kill("running", 0)).isTrue();
        assertThat(drivers.killed()).containsExactly("running.1");
        drivers.ended(drivers.byTask("running.1").orElseThrow(), 143, "", 0);
        assertThat(state("running")).isEqualTo(State.KILLED);
    }

    @Test
    void leavesRoomForExecutors() {
        for (String id : List.of("a", "b", "c")) {
            submit(id, "spark.driver.memory", "2g");
        }
        assertThat(drivers.pending(MUCH, 5000, 0)).extracting(Driver::id).containsExactly("a", "b");
        assertThat(drivers.pending(0.1, 100, 0)).as("one is always allowed").hasSize(1);
        drivers.launch("a", "agent", "host", 0);
        assertThat(drivers.pending(MUCH, 5000, 0)).extracting(Driver::id).containsExactly("b");
    }

    @ParameterizedTest
    @CsvSource({"512m, 512, 896", "2g, 2048, 2432", "8192, 8192, 9011", "2097152k, 2048, 2432", "1gb, 1024, 1408"})
    void readsSizes(String text, int heap, int memory) {
        assertThat(DriverSize.of(Map.of("spark.driver.memory", text))).isEqualTo(new DriverSize(0.5, heap, memory));
    }

    @ParameterizedTest
    @CsvSource({"spark.driver.memory, much", "spark.driver.memory, 0", "spark.driver.cores, -1"})
    void namesInvalidSettings(String name, String value) {
        assertThatThrownBy(() -> submit("d", name, value))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(name)
                .hasMessageContaining("'" + value + "'");
        assertThat(drivers.all()).isEmpty();
    }

    @Test
    void needsTheFilesOfDriversThatHaveNotEnded() {
        String hash = "0123456789abcdef".repeat(4);
        submit("d", "spark.jars", "http://h/v1/files/" + hash + "/lib.jar");
        assertThat(drivers.files()).containsExactly(hash);
        drivers.kill("d", 0);
        assertThat(drivers.files()).isEmpty();
    }
}
