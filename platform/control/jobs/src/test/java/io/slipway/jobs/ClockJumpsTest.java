package io.slipway.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClockJumpsTest {
    private final JobsFixture jobs = new JobsFixture();

    private void create() {
        jobs.send(
                201,
                "POST",
                "/v1/jobs",
                "{\"id\":\"j\",\"run\":{\"cmd\":\"true\",\"cpus\":0.1,\"mem\":32,\"disk\":0}}");
        jobs.send(201, "POST", "/v1/jobs/j/schedules", "{\"id\":\"often\",\"cron\":\"*/20 * * * *\"}");
    }

    private List<String> runs() {
        return jobs.get("/v1/jobs/j/runs")
                .valueStream()
                .map(run -> run.path("id").asText())
                .toList();
    }

    /** The short jump records the coming times as missed. */
    @ParameterizedTest
    @ValueSource(ints = {2, 730 * 24})
    void theScheduleReturnsToThePresent(int hours) {
        create();
        jobs.jump(Duration.ofHours(hours));
        jobs.pass(Duration.ofMinutes(41));
        assertThat(runs()).hasSize(3).contains("often-202601010020", "often-202601010040");
    }

    @Test
    void aClockThatWasBehindRepeatsNoRun() {
        create();
        jobs.pass(Duration.ofMinutes(61));
        List<String> before = runs();
        jobs.jump(Duration.ofMinutes(-50));
        jobs.pass(Duration.ofMinutes(1));
        assertThat(runs()).hasSize(3).isEqualTo(before);
    }
}
