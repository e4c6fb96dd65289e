package io.slipway.universe.framework;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.json.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CapacityTest {
    private static final String MACHINES = """
        {"slaves":[
          {"hostname":"n1","resources":{"cpus":4,"mem":8192,"disk":1000},
           "used_resources":{"cpus":3.5,"mem":1024,"disk":0},"attributes":{"zone":"a"}},
          {"hostname":"n2","resources":{"cpus":2,"mem":4096,"disk":1000},
           "used_resources":{"cpus":0,"mem":0,"disk":0},"attributes":{"disk":"{ssd,nvme}"}}]}
        """;

    private static Capacity capacity(String quota) {
        return new Capacity(Machine.all(Json.parse(MACHINES)), "spark", Json.parse(quota));
    }

    private static String explain(double cpus, long memoryMb, Map<String, String> attributes, String quota) {
        return capacity(quota).explain(new PendingTask("k", new Size(cpus, memoryMb, 0), attributes, "17-"));
    }

    @Test
    void saysWhatTheBestAgentHas() {
        assertThat(explain(1, 16_384, Map.of(), "{}"))
                .startsWith("needs 1 CPU and 16 GiB of memory; the largest agent, n1, has 4 CPUs and 8 GiB of memory");
        assertThat(explain(3, 1024, Map.of(), "{}"))
                .isEqualTo("needs 3 CPUs and 1 GiB of memory; the most that an agent has free is 0.5 CPUs and 7 GiB of"
                        + " memory on n1");
        assertThat(explain(1, 1408, Map.of(), "{}")).startsWith("waits for an offer");
    }

    @Test
    void namesMissingAttributes() {
        assertThat(explain(1, 100, Map.of("zone", "b"), "{}")).contains("attributes zone:b; there is none");
        assertThat(explain(1, 100, Map.of("disk", "ssd"), "{}")).startsWith("waits for an offer");
        assertThat(explain(4, 100, Map.of("disk", ""), "{}")).contains("the largest agent, n2");
    }

    @Test
    void namesTheQuota() {
        assertThat(explain(1, 100, Map.of(), "{\"limit\":{\"cpus\":4},\"consumed\":{\"cpus\":3.5}}"))
                .contains("quota of role 'spark'", "3.5 of 4 CPUs are in use");
    }

    @Test
    void knowsTasksThatNeverFit() {
        PendingTask large = new PendingTask("k", new Size(5, 100, 0), Map.of(), "17-");
        assertThat(capacity("{}").isTooLarge(large)).isTrue();
        assertThat(Capacity.UNKNOWN.isTooLarge(large))
                .as("before anything is known")
                .isFalse();
        assertThat(capacity("{}").cpus()).isEqualTo(6);
    }

    @Test
    void withoutAgentsItSaysSo() {
        List<Machine> none = List.of();
        assertThat(new Capacity(none, "spark", Json.object())
                        .explain(new PendingTask("k", new Size(1, 100, 0), Map.of(), "17-")))
                .contains("the cluster has no agent");
    }
}
