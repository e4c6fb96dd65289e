package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.Run;
import io.slipway.json.Json;
import io.slipway.scheduler.release.ReleaseStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.IntConsumer;

/** Sets the leader's wall clock far ahead for up to a minute, while a job is scheduled for every minute. */
final class CombinedClocks {
    private static final List<Duration> JUMPS =
            List.of(Duration.ofMinutes(90), Duration.ofDays(1), Duration.ofDays(730));

    private final CombinedCluster cluster;
    private final World world;
    private boolean scheduled;

    CombinedClocks(CombinedCluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world;
    }

    void jump() {
        scheduled = scheduled
                || cluster.send(
                                        "POST",
                                        "/v1/jobs/shop.report/schedules",
                                        "{\"id\":\"minutely\",\"cron\":\"* * * * *\",\"concurrencyPolicy\":\"FORBID\"}")
                                .status()
                        != 503;
        cluster.leader().map(CombinedCluster.Parts::node).ifPresent(node -> {
            Duration ahead = JUMPS.get(world.faults().below(JUMPS.size()));
            Duration lasting = world.faults().between(2_000, 60_000);
            cluster.note("the clock of " + node + " is " + ahead + " ahead for " + lasting);
            node.setClockAhead(ahead);
            var unused = world.time().after(lasting, () -> node.setClockAhead(Duration.ZERO));
        });
    }

    /** In a cluster at rest, the schedule must run at the true times, and a release must get its full time. */
    void checkRecovered(IntConsumer pass) {
        if (!scheduled) {
            return;
        }
        pass.accept(60);
        Instant from = world.time().now();
        String release = Json.parse(cluster.send(
                                "POST",
                                "/slipway/v1/releases",
                                "{\"timeoutSeconds\":120,\"apps\":[{\"id\":\"/shop/later\",\"cmd\":\"serve\",\"cpus\":0.1}]}")
                        .body())
                .path("id")
                .asText();
        pass.accept(150);
        JobEntry job =
                cluster.ask(leader -> leader.jobs().read()).orElseThrow().jobs().get("shop.report");
        assertThat(job.history().successful().stream()
                        .map(Run::nominal)
                        .filter(Objects::nonNull)
                        .map(Run.Nominal::time))
                .as("the nominal times of successful runs")
                .doesNotHaveDuplicates()
                .anyMatch(
                        time -> time.isAfter(from) && time.isBefore(world.time().now()));
        assertThat(cluster.leader().orElseThrow().node().apps().releases())
                .filteredOn(one -> one.id().equals(release))
                .extracting(one -> one.status().state())
                .as("a release after the jumps")
                .containsExactly(ReleaseStatus.State.LIVE);
    }
}
