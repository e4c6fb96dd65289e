package io.slipway.agent.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.mesosapi.CheckInfo;
import io.slipway.mesosapi.CheckResults;
import io.slipway.mesosapi.HealthCheck;
import io.slipway.mesosapi.LinuxInfo;
import io.slipway.mesosapi.ReadinessInfo;
import io.slipway.mesosapi.TaskOptions;
import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class StatusChecksTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final HealthCheck.Http HTTP = new HealthCheck.Http("http", null, 1, "/", false);

    private final SimulatedTime time = new SimulatedTime();
    private final List<CheckResults> reported = new ArrayList<>();
    private int status;
    private int probes;

    private void start(TaskOptions options, CheckResults before) {
        Prober prober = (probe, timeout) -> {
            probes++;
            return CompletableFuture.completedFuture(
                    status == 0
                            ? Prober.Answer.failure("refused")
                            : Prober.Answer.success("answered " + status)
                                    .with(new CheckResults.Response(status, "text/plain", "body")));
        };
        new StatusChecks(options, before, prober, time.newLoop("agent"), (results, words) -> reported.add(results))
                .start(false);
    }

    private static TaskOptions readiness(boolean keepsResponse) {
        return new TaskOptions(
                null,
                new ReadinessInfo(HTTP, Set.of(204), SECOND, SECOND, keepsResponse),
                null,
                null,
                false,
                LinuxInfo.NONE);
    }

    @Test
    void onlyTheGivenStatusesMeanReadyAndThenProbingEnds() {
        start(readiness(true), CheckResults.before(readiness(true)));
        for (int next : new int[] {0, 200, 204}) {
            status = next;
            time.advance(Duration.ofSeconds(5));
        }
        int before = probes;
        time.advance(Duration.ofMinutes(1));

        assertThat(reported)
                .extracting(CheckResults::readiness)
                .containsExactly(
                        new CheckResults.Readiness(false, "refused", null),
                        new CheckResults.Readiness(
                                false,
                                "answered 200, expected 204",
                                new CheckResults.Response(200, "text/plain", "body")),
                        new CheckResults.Readiness(
                                true, "answered 204", new CheckResults.Response(204, "text/plain", "body")));
        assertThat(probes).isEqualTo(before);
    }

    @Test
    void aTaskThatWasReadyBeforeARestartIsNotAskedAgain() {
        start(readiness(false), new CheckResults(null, new CheckResults.Readiness(true, "", null)));
        time.advance(Duration.ofMinutes(1));

        assertThat(probes).isZero();
    }

    @Test
    void aCheckReportsEachChangeOfItsResultAfterItsDelay() {
        TaskOptions options = new TaskOptions(
                new CheckInfo(HTTP, Duration.ofSeconds(10), SECOND, SECOND), null, null, null, false, LinuxInfo.NONE);
        status = 500;
        start(options, CheckResults.before(options));
        time.advance(Duration.ofSeconds(9));
        assertThat(probes).isZero();
        time.advance(Duration.ofSeconds(9));
        status = 0;
        time.advance(Duration.ofSeconds(9));

        assertThat(reported).extracting(results -> results.check().code()).containsExactly(500, null);
    }
}
