package io.slipway.overview.images;

import io.slipway.client.Images;
import io.slipway.client.Images.Registries;
import io.slipway.client.Images.RemovedTeams;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.RetryResponses;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.http.paths.Shows;
import io.slipway.http.paths.Sight;
import io.slipway.jobs.definition.JobApp;
import io.slipway.jobs.state.JobsState;
import io.slipway.json.JsonCodec;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleaseLabels;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.master.tasks.Task;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.TaskId;
import io.slipway.replication.NotLeadingException;
import io.slipway.scheduler.Scheduler;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import io.slipway.scheduler.tags.KeptImages;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code /slipway/v1/images}; see {@code docs/ci/images.md}. Thread-safe; nothing is worked out on a loop. */
public final class ClusterImagesApi implements HttpHandler {
    private static final String PATH = "/slipway/v1/images";

    /** Where agents ask for the {@link Registries}. */
    public static final String FOR_NODES = PATH + "/trusted";

    private static final Routes<ClusterImagesApi> ROUTES = Routes.of(
            Route.of(
                            "listNeededImages",
                            "GET",
                            PATH,
                            Need.VIEW,
                            "Lists the images of all tasks, jobs and kept versions.")
                    .shows(Shows.OPERATORS_TASKS)
                    .returns(200, Images.Needed.class)
                    .by((api, request, path) -> api.needed()),
            Route.of(
                            "listRemovedTeams",
                            "GET",
                            PATH + "/removed-teams",
                            Need.VIEW,
                            "Tells registries when teams were last removed.")
                    .follower(Follower.READ)
                    .shows(Shows.OPERATORS_TASKS)
                    .returns(200, RemovedTeams.class)
                    .by((api, request, path) ->
                            CompletableFuture.completedFuture(json(new RemovedTeams(api.removals.get())))),
            Route.of("listRegistries", "GET", PATH + "/registries", Need.VIEW, "Lists the registries for all teams.")
                    .shows(Shows.NO_DEFINITIONS)
                    .returns(200, Registries.class)
                    .by((api, request, path) -> api.registries()),
            Route.of("listTrustedRegistries", "GET", FOR_NODES, Need.NODE, "Tells nodes which registries to trust.")
                    .returns(200, Registries.class)
                    .by((api, request, path) -> api.registries()),
            Route.of(
                            "getRunningImages",
                            "GET",
                            PATH + "/running/{id...}",
                            Need.VIEW,
                            "Returns the digests that an app or pod runs.")
                    .shows(Shows.OWN)
                    .returns(200, Images.Running.class)
                    .by((api, request, path) -> api.running(PathId.absolute(path.get("id")), Sight.of(request))));

    /** What it serves. */
    public static final Component COMPONENT = Component.of("images", PATH).serves(ROUTES);

    private final Scheduler scheduler;
    private final Supplier<CompletableFuture<MasterView>> master;
    private final Supplier<CompletableFuture<JobsState>> jobs;
    private final Supplier<Map<String, Instant>> removals;
    private final RegistryLogins logins;
    private final Router router = ROUTES.router(this)
            .onFailure(NotLeadingException.class, RetryResponses::unavailable)
            .onFailure(RejectedExecutionException.class, RetryResponses::unavailable);

    public ClusterImagesApi(
            Scheduler scheduler,
            Supplier<CompletableFuture<MasterView>> master,
            Supplier<CompletableFuture<JobsState>> jobs,
            Supplier<Map<String, Instant>> removals,
            RegistryLogins logins) {
        this.logins = logins;
        this.removals = removals;
        this.scheduler = scheduler;
        this.master = master;
        this.jobs = jobs;
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    private static HttpResponse json(Object body) {
        return HttpResponse.json(200, JsonCodec.PLAIN.bytes(body));
    }

    /** Agents delete the certificates that are not listed, so only a leader with all apps answers. */
    private CompletionStage<HttpResponse> registries() {
        return scheduler.groups().isEmpty()
                ? CompletableFuture.failedFuture(new NotLeadingException("the scheduler has not taken over"))
                : CompletableFuture.completedFuture(json(new Registries(logins.ofCluster())));
    }

    /** Tasks are read last: one that starts meanwhile is of a definition that has been read. */
    private CompletionStage<HttpResponse> needed() {
        return scheduler
                .keptImages()
                .thenCombineAsync(jobs.get(), (kept, all) -> Stream.concat(kept.names(), ofJobs(all)))
                .thenCompose(defined -> master.get()
                        .thenApplyAsync(view -> json(new Images.Needed(Stream.concat(defined, ofTasks(view))
                                .distinct()
                                .sorted()
                                .toList()))));
    }

    private static Stream<String> ofJobs(JobsState state) {
        return state.jobs().values().stream().flatMap(entry -> {
            try {
                return KeptImages.names(JobApp.of(entry.job()));
            } catch (ValidationFailure storedByAnEarlierVersion) {
                return Stream.empty(); // its runs fail anyway
            }
        });
    }

    /** @throws ApiError 503 while the leader does not know the tasks of all agents */
    static Stream<String> ofTasks(MasterView view) {
        if (!view.awaited().isEmpty()) {
            throw new ApiError(
                    503,
                    view.awaited().size() + " agents have not reported their tasks to the new leader yet. Try again.");
        }
        return tasks(view).flatMap(task -> Stream.concat(asked(task).stream(), reported(task).stream()));
    }

    private static Stream<Task> tasks(MasterView view) {
        return view.frameworks().stream()
                .flatMap(framework -> Stream.concat(
                        framework.tasks().stream().filter(task -> !task.state().terminal()),
                        framework.unreachable().stream()));
    }

    private static Optional<String> asked(Task task) {
        return Optional.ofNullable(task.info().container()).map(ContainerInfo::image);
    }

    private static Optional<String> reported(Task task) {
        return task.statuses().stream()
                .flatMap(status -> Stream.ofNullable(status.attached().labels().get(ContainerInfo.IMAGE_LABEL)))
                .reduce((earlier, later) -> later);
    }

    private CompletionStage<HttpResponse> running(PathId id, Sight sight) {
        return master.get().thenApplyAsync(view -> {
            if (scheduler.groups().isEmpty()) {
                throw new NotLeadingException("the scheduler has not taken over");
            }
            SchedulerSnapshot snapshot = scheduler.snapshot();
            RunSpec spec = Optional.of(id)
                    .filter(any -> !id.isRoot() && sight.sees(id.toString()))
                    .flatMap(snapshot.root()::runSpec)
                    .orElseThrow(() -> new ApiError(404, "There is no app or pod " + id));
            return json(RunningImages.of(spec, change(snapshot, id), instances(snapshot, spec, view)));
        });
    }

    private static Optional<String> change(SchedulerSnapshot snapshot, PathId id) {
        return Stream.concat(
                        snapshot.releases().stream()
                                .filter(release -> !release.status().state().isEnd()
                                        && release.plan().apps().containsKey(id))
                                .map(release -> "the release " + release.id()),
                        snapshot.active().stream()
                                .filter(deployment -> deployment.affects(id))
                                .map(deployment -> "the deployment " + deployment.id()))
                .findFirst();
    }

    private static List<RunningImages.Seen> instances(SchedulerSnapshot snapshot, RunSpec spec, MasterView view) {
        Map<TaskId, Task> tasks = tasks(view)
                .filter(task -> task.frameworkId().equals(snapshot.framework()))
                .collect(Collectors.toMap(task -> task.info().taskId(), task -> task, (one, other) -> one));
        List<RunningImages.Seen> seen = new ArrayList<>();
        for (Instance instance : snapshot.instances().getOrDefault(spec.id(), List.of())) {
            if (instance.isWaiting()) {
                seen.add(new RunningImages.Seen(false, Map.of()));
            } else if (instance.isActive() && !instance.isToBeKilled()) {
                Map<String, String> images = new HashMap<>();
                instance.taskIds().stream()
                        .flatMap(id -> Stream.ofNullable(tasks.get(id)))
                        .forEach(task -> reported(task)
                                .or(() -> asked(task))
                                .ifPresent(image -> images.put(task.info().name(), image)));
                boolean present = instance.definitionIn(snapshot.versions().getOrDefault(spec.id(), List.of()))
                        .filter(own -> ReleaseLabels.haveSameTasks(own, spec))
                        .isPresent();
                seen.add(new RunningImages.Seen(present && Serving.isServing(spec, instance), images));
            }
        }
        return seen;
    }
}
