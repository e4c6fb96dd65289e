package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpResponse;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** {@code app top} and {@code app diff}. */
class AppInspectionTest {
    private static final String USAGE = """
        {"source":"%s","statistics":{"timestamp":%d,"cpus_limit":0.5,"cpus_user_time_secs":%d,
         "cpus_system_time_secs":7,"mem_rss_bytes":33554432,"mem_limit_bytes":134217728,"processes":3}}""";

    private final FakeDoor door = new FakeDoor();

    @AfterEach
    void close() {
        door.close();
    }

    @Test
    void topShowsTheBusiestFirstAndNamesAnAgentThatIsAway() {
        AtomicInteger looks = new AtomicInteger();
        door.on("GET /mesos/slaves", 200, """
                    {"slaves":[{"id":"a1","hostname":"node1","used_resources":{"cpus":1}},
                     {"id":"a2","hostname":"node2","used_resources":{"cpus":1}}]}""")
                .on("GET /agent/a2/monitor/statistics", 502, "{\"message\":\"it does not answer\"}")
                .on("GET /agent/a1/monitor/statistics", http -> {
                    int look = looks.incrementAndGet();
                    return HttpResponse.json(
                            200,
                            "[" + USAGE.formatted("idle", 4 * look, 900) + ","
                                    + USAGE.formatted("work", 4 * look, 3 * look) + "]");
                });

        CommandRun run = CommandRun.of(door, "app", "top");

        assertThat(run.out().lines().skip(1).map(line -> line.replaceAll(" +", " ")))
                .containsExactly(
                        "work node1 0.8 of 0.5 32 MiB of 128 MiB 3", "idle node1 0 of 0.5 32 MiB of 128 MiB 3");
        assertThat(run.err()).containsOnlyOnce("the tasks of node2 are missing: it does not answer");
    }

    @Test
    void diffShowsChangesAndStepsFromADryRun() {
        door.on("GET /v2/apps/web", 200, """
                    {"app":{"id":"/web","cmd":"serve","instances":3,"cpus":1,"mem":128,"version":"v"}}""")
                .on("GET /v2/deployments", 200, "[]")
                .on("GET /v2/queue", 200, "{\"queue\":[]}")
                .on("POST /slipway/v1/releases", http -> {
                    assertThat(http.query().first("dryRun")).contains("true");
                    return HttpResponse.json(200, """
                        {"steps":[{"actions":[{"action":"RestartApplication","app":"/web"}]}],
                         "changes":[{"id":"/web","action":"restart","before":{"mem":128},"after":{"mem":256}}]}""");
                });

        CommandRun run =
                CommandRun.withInput(door, "{\"id\":\"web\",\"cmd\":\"serve\",\"mem\":256}", "app", "diff", "-");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.out()).containsPattern("mem.*128.*256").contains("step 1: RestartApplication /web");
    }
}
