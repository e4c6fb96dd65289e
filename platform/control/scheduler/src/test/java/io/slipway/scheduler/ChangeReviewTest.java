package io.slipway.scheduler;

import static io.slipway.scheduler.TestCluster.id;
import static io.slipway.scheduler.TestCluster.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleasePolicy;
import io.slipway.marathonapi.ReleaseRequest;
import io.slipway.marathonapi.Timestamps;
import io.slipway.scheduler.operations.SchedulerApi.AppMode;
import io.slipway.scheduler.operations.SchedulerApi.Deployment;
import io.slipway.scheduler.operations.SchedulerApi.KillMode;
import io.slipway.scheduler.operations.SchedulerApi.Options;
import io.slipway.scheduler.operations.SchedulerApi.StartedRelease;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Changes are reviewed by the definitions that they result in, not by the text of the request. */
class ChangeReviewTest {
    private static final ChangeReview NO_OLD_COMMAND = (before, after) -> {
        if (command(after).equals("sleep 1")) {
            throw new ApiError(403, "not that command");
        }
    };
    private static final Options REVIEWED = new Options(false, false, null, NO_OLD_COMMAND);

    private final TestCluster cluster = TestCluster.with("cpus:4;mem:4096;ports:[31000-31100]");

    private static String command(Group root) {
        return String.valueOf(root.app(id("/web")).orElseThrow().cmd());
    }

    @Test
    void reviewsARollbackByTheDefinitionItRestores() {
        cluster.put("/web", "{'cmd':'sleep 1'}");
        cluster.untilDone();
        String old = Timestamps.format(
                cluster.snapshot().root().app(id("/web")).orElseThrow().version());
        cluster.put("/web", "{'cmd':'sleep 2'}");
        cluster.untilDone();

        assertThatThrownBy(() -> cluster.await(cluster.api()
                        .updateApps(
                                List.of(update("/web", "{'version':'" + old + "'}")), AppMode.PUT_PARTIAL, REVIEWED)))
                .hasMessage("not that command");
        assertThat(command(cluster.snapshot().root())).isEqualTo("sleep 2");
    }

    @Test
    void reviewsACancelledDeploymentByTheDefinitionsItRestores() {
        cluster.put("/web", "{'cmd':'sleep 1'}");
        cluster.untilDone();
        var second = cluster.put("/web", "{'cmd':'sleep 2'}");

        assertThatThrownBy(() -> cluster.await(cluster.api().cancelDeployment(String.valueOf(second.id()), REVIEWED)))
                .hasMessage("not that command");
        assertThat(command(cluster.snapshot().root())).isEqualTo("sleep 2");
    }

    @Test
    void reviewsReleasesLikeOtherChanges() {
        cluster.put("/web", "{'cmd':'sleep 1'}");
        cluster.untilDone();
        assertThatThrownBy(() -> cluster.await(cluster.api().release(release("/web", "sleep 1"), REVIEWED)))
                .hasMessage("not that command");
        String id = cluster.await(cluster.api().release(release("/web", "sleep 2"), REVIEWED))
                .release();

        assertThatThrownBy(() -> cluster.await(cluster.api().abortRelease(String.valueOf(id), true, REVIEWED)))
                .hasMessage("not that command");
        assertThat(command(cluster.snapshot().root())).isEqualTo("sleep 2");
    }

    private static ReleaseRequest release(String app, String command) {
        return new ReleaseRequest(
                List.of(update(app, "{'cmd':'" + command + "'}")),
                new ReleasePolicy(
                        ReleasePolicy.Strategy.ROLLING, false, Duration.ofMinutes(1), 3, Duration.ofSeconds(5)));
    }

    /** Rejects every change of {@code /bank}, including kills. */
    private static final ChangeReview NOT_THE_BANK = new ChangeReview() {
        @Override
        public void check(Group before, Group after) {
            assertThat(after.groups().get(id("/bank")))
                    .as("unchanged apps are the same object")
                    .isSameAs(before.groups().get(id("/bank")));
        }

        @Override
        public void checkEnding(Set<PathId> apps) {
            if (apps.stream().anyMatch(app -> app.isWithin(id("/bank")))) {
                throw new ApiError(403, "not the bank's");
            }
        }
    };

    @Test
    void reviewsDeploymentsThatAForcedChangeCancels() {
        cluster.put("/shop/a", "{'cmd':'sleep 1'}");
        cluster.put("/bank/b", "{'cmd':'sleep 1'}");
        cluster.untilDone();
        Options forced = new Options(true, false, null, NOT_THE_BANK);
        String task = cluster.snapshot().tasks(id("/bank/b")).get(0).id();
        assertThatThrownBy(() -> cluster.await(cluster.api().killTasks(Set.of(task), KillMode.RESTART, forced)))
                .hasMessage("not the bank's");

        Deployment both = cluster.await(cluster.api()
                .updateApps(
                        List.of(update("/shop/a", "{'cmd':'sleep 2'}"), update("/bank/b", "{'cmd':'sleep 2'}")),
                        AppMode.PUT_PARTIAL,
                        new Options(false, false)));
        assertThatThrownBy(() -> cluster.await(cluster.api().cancelDeployment(String.valueOf(both.id()), forced)))
                .hasMessage("not the bank's");
        assertThatThrownBy(() -> cluster.await(cluster.api()
                        .updateApps(List.of(update("/shop/a", "{'cmd':'sleep 3'}")), AppMode.PUT_PARTIAL, forced)))
                .hasMessage("not the bank's");
        assertThat(cluster.snapshot().deployments()).hasSize(1);

        cluster.untilDone();
        StartedRelease bank =
                cluster.await(cluster.api().release(release("/bank/b", "sleep 4"), new Options(false, false)));
        assertThatThrownBy(
                        () -> cluster.await(cluster.api().abortRelease(String.valueOf(bank.release()), false, forced)))
                .hasMessage("not the bank's");

        cluster.untilDone();
        cluster.await(
                cluster.api().updateApps(List.of(update("/shop/a", "{'cmd':'sleep 3'}")), AppMode.PUT_PARTIAL, forced));
    }
}
