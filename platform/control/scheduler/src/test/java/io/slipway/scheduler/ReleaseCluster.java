package io.slipway.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.json.Json;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.ReleaseRequest;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.scheduler.operations.Checks;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.scheduler.operations.SchedulerApi.StartedRelease;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.release.ReleaseStatus;
import io.slipway.scheduler.release.ReleaseStatus.State;
import java.time.Duration;
import java.util.List;

/** A cluster with one agent that takes releases as text, in which {@code '} stands for {@code "}. */
final class ReleaseCluster {
    final TestCluster cluster = new TestCluster();
    ReleaseRequest.Choices choices = ReleaseRequest.Choices.USUAL;
    Checks checks = Checks.LENIENT;

    ReleaseCluster() {
        cluster.master.agent(
                "a1", "cpus:32;mem:16384;disk:10000;ports:[31000-31999]", TaskInfo.ENGINE_ATTRIBUTE + ":docker");
        cluster.until(() -> cluster.api().isLeading());
    }

    StartedRelease start(SchedulerApi.Options options, String policy, String... apps) {
        String json = "{" + policy + "'timeoutSeconds':90,'apps':[" + String.join(",", apps) + "]}";
        return cluster.await(cluster.api()
                .release(
                        new AppRequests()
                                .release(Json.parse(json.replace('\'', '"')))
                                .with(choices),
                        options.with(checks)));
    }

    StartedRelease start(String policy, String... apps) {
        return start(TestCluster.PLAIN, policy, apps);
    }

    StartedRelease dryRun(String... apps) {
        return start(new SchedulerApi.Options(true, true), "", apps);
    }

    StartedRelease live(String... apps) {
        StartedRelease started = start("", apps);
        assertThat(end().state()).isEqualTo(State.LIVE);
        return started;
    }

    ReleaseStatus status() {
        List<Release> all = cluster.snapshot().releases();
        return all.get(all.size() - 1).status();
    }

    ReleaseStatus end() {
        cluster.until(() -> status().state().isEnd(), Duration.ofMinutes(10));
        return status();
    }

    RunSpec app(String id) {
        return cluster.snapshot().root().runSpec(TestCluster.id(id)).orElseThrow();
    }

    List<FakeTasks.FakeTask> tasks() {
        return cluster.master.tasks.all().stream()
                .filter(FakeTasks.FakeTask::live)
                .toList();
    }

    void failOver() {
        cluster.crashAndRestart();
        cluster.until(() -> cluster.api().isLeading());
    }
}
