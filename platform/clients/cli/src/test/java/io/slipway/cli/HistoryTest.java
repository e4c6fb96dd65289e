package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HistoryTest {
    private static final String CHART = """
        {"id":"/web","stepSeconds":60,"times":[0,60,120,180],"old":%s,
         "series":{"ready":[1,null,1,0],"taskMemoryPeakBytes":[1048576,null,7340032,null],
                   "taskMemoryLimitBytes":[8388608,null,8388608,null]},
         "marks":[{"time":"1970-01-01T00:02:30Z","kind":"out-of-memory","service":"/web","text":"too large"}]}""";

    private final FakeDoor door = new FakeDoor();

    @AfterEach
    void close() {
        door.close();
    }

    @Test
    void showsGrowthGapsTheLimitAndMarks() {
        door.on("GET /slipway/v1/history/services/web", 200, CHART.formatted("null"));
        assertThat(CommandRun.of(door, "history", "web").out())
                .contains("fullest task  ▂·█·", "marks           !", "7 MiB of 8 MiB", "/web too large")
                .doesNotContain("latency");
        assertThat(CommandRun.of(door, "history", "web", "--json").out()).contains("\"stepSeconds\" : 60");
        assertThat(CommandRun.of(door, "history", "web", "--node", "a").exitCode())
                .isEqualTo(2);
    }

    @Test
    void oldAndNewHaveOneScale() {
        door.on("GET /slipway/v1/releases", 200, "{\"releases\":[{\"id\":\"3f2a\"}]}");
        door.on("GET /slipway/v1/history/releases/3f2a", 200, CHART.formatted("{\"ready\":[7,null,7,7]}"));
        assertThat(CommandRun.of(door, "history", "--release", "3f").out().replaceAll(" +", " "))
                .contains("ready, old █·██ 7 7", "ready, new ▂·▂▁ 1 0");
    }
}
