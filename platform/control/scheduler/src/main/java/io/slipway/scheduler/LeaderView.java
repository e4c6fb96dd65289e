package io.slipway.scheduler;

import io.slipway.endpoints.AppView;
import io.slipway.endpoints.SchedulerView;
import io.slipway.json.Json;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.DeploymentInfo.ActionType;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PortRequest;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Task;
import io.slipway.replication.NotLeadingException;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.scheduler.operations.SchedulerApi.AppMode;
import io.slipway.scheduler.operations.SchedulerApi.KillMode;
import io.slipway.scheduler.operations.SchedulerApi.Options;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reads the published snapshot, and makes changes as the HTTP API does. */
record LeaderView(SchedulerApi api, Supplier<SchedulerSnapshot> snapshots) implements SchedulerView {

    private static final Options PLAIN = new Options(false, false);

    @Override
    public CompletableFuture<Optional<AppView>> app(PathId id) {
        if (!api.isLeading()) {
            return CompletableFuture.failedFuture(new NotLeadingException("this scheduler does not lead now"));
        }
        SchedulerSnapshot snapshot = snapshots.get();
        return CompletableFuture.completedFuture(snapshot.root().runSpec(id).map(app -> view(snapshot, app)));
    }

    private static AppView view(SchedulerSnapshot snapshot, RunSpec app) {
        PathId id = app.id();
        List<RunSpec> history = snapshot.versions().getOrDefault(id, List.of());

        Map<String, Task> tasks = snapshot.tasks(id).stream().collect(Collectors.toMap(Task::id, task -> task));
        List<AppView.Member> members = new ArrayList<>();
        for (Instance instance : snapshot.instances().getOrDefault(id, List.of())) {
            Task task = tasks.get(instance.taskId().value());
            if (task != null) {
                RunSpec own = instance.definitionIn(history).orElse(app);
                boolean serving =
                        runs(instance, app) ? Serving.isServing(app, instance) : Serving.isHealthy(own, instance);
                members.add(new AppView.Member(
                        task,
                        serving,
                        ports(own, instance),
                        snapshot.obstacles().getOrDefault(instance.id(), "")));
            }
        }
        Optional<Deployment> deployment =
                snapshot.active().stream().filter(one -> one.affects(id)).findFirst();
        boolean replacing = deployment.stream()
                .flatMap(one -> one.current().stream())
                .anyMatch(action -> action.app().equals(id) && action.type() == ActionType.RestartApplication);
        return new AppView(
                app,
                history,
                List.copyOf(members),
                deployment.map(Deployment::id).orElse(""),
                replacing,
                snapshot.queued(id),
                snapshot.lastFailure(id),
                snapshot.frameworkId().orElse(""));
    }

    private static boolean runs(Instance instance, RunSpec version) {
        return instance.configVersion().equals(version.versionInfo().lastConfigChangeAt());
    }

    private static Map<String, Integer> ports(RunSpec version, Instance instance) {
        List<PortRequest> requests = version.portRequests();
        List<Integer> numbers = instance.placed().ports();
        Map<String, Integer> ports = new HashMap<>();
        for (int i = 0; i < Math.min(requests.size(), numbers.size()); i++) {
            if (numbers.get(i) > 0) {
                ports.put(Objects.requireNonNullElse(requests.get(i).name(), Integer.toString(i)), numbers.get(i));
            }
        }
        return Map.copyOf(ports);
    }

    @Override
    public CompletableFuture<?> kill(String task, boolean wipe) {
        return api.killTasks(Set.of(task), wipe ? KillMode.WIPE : KillMode.RESTART, PLAIN);
    }

    @Override
    public CompletableFuture<Boolean> pause(PathId app, int index, boolean pause) {
        return api.pause(app, index, pause, PLAIN);
    }

    @Override
    public CompletableFuture<String> scale(RunSpec read, int instances) {
        ChangeReview unchanged = (before, after) -> {
            if (before.runSpec(read.id())
                    .filter(app -> app.version().equals(read.version()))
                    .isEmpty()) {
                throw new ApiError(409, "the app was changed during the decision");
            }
        };
        AppUpdate update = new AppUpdate(read.id(), Json.object().put("instances", instances));
        Options options = new Options(false, false, null, unchanged);
        return snapshots
                .get()
                .root()
                .pod(read.id())
                .map(pod -> api.updatePod(pod.withInstances(instances), false, options))
                .orElseGet(() -> api.updateApps(List.of(update), AppMode.PATCH, options))
                .thenApply(deployment -> Objects.requireNonNull(deployment.id()));
    }

    @Override
    public CompletableFuture<?> end(String deployment) {
        return api.cancelDeployment(deployment, new Options(true, false));
    }
}
