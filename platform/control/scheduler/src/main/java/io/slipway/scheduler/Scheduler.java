package io.slipway.scheduler;

import io.slipway.client.Capacity;
import io.slipway.client.Capacity.AppSpread;
import io.slipway.endpoints.EndpointFeed;
import io.slipway.endpoints.Proxies;
import io.slipway.endpoints.SchedulerView;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.ApiEvent;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupUpdate;
import io.slipway.marathonapi.JobRunner;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.ReleaseRequest;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.Survivors;
import io.slipway.placement.VolumeGuests;
import io.slipway.replication.Decision;
import io.slipway.replication.ReplicatedLog;
import io.slipway.runtime.codes.Warning;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.id.Ids;
import io.slipway.scheduler.analysis.Probes;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.deployment.Deployment;
import io.slipway.scheduler.hosts.Edges;
import io.slipway.scheduler.inplace.ImagePuller;
import io.slipway.scheduler.inplace.VolumeHolds;
import io.slipway.scheduler.inplace.VolumeUsers;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.moves.Moves;
import io.slipway.scheduler.operations.AppOperations;
import io.slipway.scheduler.operations.Checks;
import io.slipway.scheduler.operations.Deployer;
import io.slipway.scheduler.operations.GroupOperations;
import io.slipway.scheduler.operations.NewImages;
import io.slipway.scheduler.operations.Outlook;
import io.slipway.scheduler.operations.Releases;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.scheduler.operations.SchedulerApi.Steering;
import io.slipway.scheduler.operations.TaskOperations;
import io.slipway.scheduler.operations.VolumeOperations;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import io.slipway.scheduler.snapshot.Snapshot;
import io.slipway.scheduler.tags.KeptImages;
import io.slipway.scheduler.tags.TagResolver;
import io.slipway.scheduler.tasks.Adoption;
import io.slipway.scheduler.timeline.GroupTimeline;
import io.slipway.scheduler.volume.EmptyVolumes;
import io.slipway.scheduler.warmup.PortProber;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The Marathon scheduler: keeps apps running on offers of a Mesos master. It starts together with its log, restores its
 * state, and takes over running tasks. Thread-safe.
 */
public final class Scheduler implements AutoCloseable {
    private final Engine engine;
    private final SchedulerApi api;
    private final Ids ids;
    private final SchedulerConfig config;

    private Scheduler(SchedulerConfig config, Engine engine, Ids ids) {
        this.config = config;
        this.engine = engine;
        this.ids = ids;
        this.api = new EngineApi(engine, ids);
    }

    /**
     * Registers with the log as {@code scheduler}. Must be called before the log starts.
     *
     * @param context its loop owns the scheduler's state, so no other component may block it. Its event log receives
     *     deployments and the reasons why tasks ended
     * @param events receives the events of Marathon's API on the loop; must not block
     */
    public static Scheduler start(
            SchedulerConfig config,
            ComponentContext context,
            ReplicatedLog log,
            SchedulerGateway gateway,
            Consumer<ApiEvent> events) {
        return new Scheduler(config, new Engine(config, context, log, gateway, events), context.ids());
    }

    /** The scheduler's health. */
    public UnitHealth health() {
        return engine.health();
    }

    /** The operations behind the HTTP API. */
    public SchedulerApi api() {
        return api;
    }

    /** For the other components of this master. */
    public SchedulerView view() {
        return new LeaderView(api, this::snapshot);
    }

    /** The published state, on the leader and on followers. */
    public SchedulerSnapshot snapshot() {
        return engine.published().snapshot();
    }

    /** Runs {@code listener} on the scheduler's loop after each new {@link #snapshot}. It must not block. */
    public void onSnapshot(Runnable listener) {
        engine.published().onSnapshot(listener);
    }

    /** All apps with their endpoints, on the leader and on followers. */
    public EndpointFeed endpoints() {
        return engine.published().endpoints();
    }

    /** All groups; empty unless it leads, because they may be out of date then. */
    public Optional<Group> groups() {
        return engine.isLeading() ? Optional.of(snapshot().root()) : Optional.empty();
    }

    /** See {@link GroupOperations#openGroup}. */
    public CompletableFuture<Group> openGroup(PathId id) {
        return engine.submit(builder -> new GroupOperations(new Deployer(builder, ids)).openGroup(id));
    }

    /** See {@link GroupOperations#closeGroup}. */
    public CompletableFuture<Group> closeGroup(PathId id) {
        return engine.submit(builder -> new GroupOperations(new Deployer(builder, ids)).closeGroup(id));
    }

    /** See {@link Entry.GroupForgotten}. */
    public CompletableFuture<PathId> forgetGroup(PathId id) {
        return engine.submit(builder -> {
            builder.record(new Entry.GroupForgotten(id));
            return builder.decide(id);
        });
    }

    /** See {@link GroupOperations#groupsWithVolumes}. */
    public CompletableFuture<GroupOperations.GroupsWithVolumes> groupsWithVolumes() {
        return engine.submit(builder -> new GroupOperations(new Deployer(builder, ids)).groupsWithVolumes());
    }

    /** What a registry has to keep. Fails unless it leads. */
    public CompletableFuture<KeptImages> keptImages() {
        return engine.submit(builder -> Decision.reply(KeptImages.of(builder.core())));
    }

    /** The state as it would be after a change, which is not made. Fails like a change that is refused. */
    public CompletableFuture<Outlook> outlook(UnaryOperator<Group> change) {
        return engine.submit(builder ->
                Decision.reply(Outlook.of(builder.core(), change, config.defaultAcceptedRoles(), config.placement())));
    }

    /** See {@link Moves#report}. */
    public CompletableFuture<Capacity.Spread> spread(Fleet fleet, PathId path, boolean rebalance) {
        return engine.submit(
                builder -> Decision.reply(engine.moves().orElseThrow().report(fleet, path, rebalance)));
    }

    /** See {@link Moves#lost}. */
    public Optional<List<AppSpread>> lostSpreads() {
        return engine.moves().flatMap(Moves::lost);
    }

    /** Sets whether a lost spread is repaired without a request. */
    public CompletableFuture<Boolean> rebalanceAutomatically(boolean on) {
        return engine.submit(builder -> {
            if (builder.core().rebalances() != on) {
                builder.record(new Entry.RebalancingSet(on));
            }
            return builder.decide(on);
        });
    }

    /** Lets a new cluster rebalance automatically. Call it before the log starts. */
    public void rebalanceIfFounding(BooleanSupplier founding) {
        engine.connectors().founding = founding;
    }

    /** Sets where the scheduler learns how much of an app a policy lets it protect from disruptions. */
    public void boundBudgetsWith(ToIntFunction<PathId> protectedPercent) {
        engine.connectors().protectedPercent = protectedPercent;
    }

    /** Makes a decision about persistent volumes. */
    public <T> CompletableFuture<T> volumes(Function<VolumeOperations, T> operation) {
        return engine.submit(builder -> builder.decide(
                operation.apply(new VolumeOperations(builder, config.defaultAcceptedRoles(), config.placement()))));
    }

    /** Lets the instances of {@link VolumeOperations#stop} start again. */
    public void release(VolumeHolds.Hold hold) {
        engine.release(hold);
        CompletableFuture<Boolean> _ = engine.resetDelay(hold.app());
    }

    /** Where the checks of releases send their queries and commands. */
    public void checkWith(Probes probes) {
        engine.connectors().probes = probes;
    }

    /** Lets jobs mount named volumes. */
    public void shareVolumesWith(VolumeGuests jobs) {
        engine.connectors().guests = Optional.of(jobs);
        jobs.findVolumesWith(
                engine::accessOfJob,
                job -> VolumeUsers.sharing(job, snapshot().volumes()),
                (before, after) ->
                        EmptyVolumes.checkJob(snapshot().volumes(), before, after, jobs.sharingWith(before)));
    }

    /** Who knows whether the secret with a path exists, for the rollback of a group. */
    public void findSecretsWith(Predicate<String> exists) {
        engine.connectors().hasSecret = exists;
    }

    /** Who runs the jobs of releases. */
    public void runJobsWith(JobRunner runner) {
        engine.connectors().jobs = runner;
    }

    /** How agents get the next image of an instance with persistent volumes before it stops. */
    public void pullWith(ImagePuller puller) {
        engine.connectors().puller = puller;
    }

    /** How releases find out which images their tags mean. */
    public void resolveTagsWith(TagResolver resolver) {
        engine.connectors().tags = resolver;
    }

    /** Warns of the images of a job that cannot be resolved. The caller has checked the use of its secrets. */
    public CompletableFuture<List<Warning>> checkImages(RunSpec job) {
        return new ImageLookups(engine)
                .around(surroundings -> engine.submit(builder -> Decision.reply(
                        new NewImages(builder.core(), surroundings.get()).warnings(List.of(job), () -> {}))));
    }

    /** How releases find out whether tasks without health checks accept connections. */
    public void probePortsWith(PortProber prober) {
        engine.connectors().ports = prober;
    }

    /** What proxies have reported to this master while it leads. */
    public Proxies proxies() {
        return engine.proxies();
    }

    /**
     * Completes all kills before the whole cluster stops. Omits the delay in which front doors stop sending requests to
     * a task.
     *
     * @return the ids of the killed tasks that still run after {@code timeout}
     */
    public CompletableFuture<List<String>> finish(Duration timeout) {
        return engine.finish(timeout);
    }

    /**
     * Disconnects from the master; tasks continue. Requests that are not answered yet may or may not take effect.
     */
    @Override
    public void close() {
        engine.close();
    }

    /**
     * Starts and stops nothing until {@link #resume}. Call it before a log starts that was restored from a backup.
     */
    public void hold() {
        engine.hold();
    }

    /** Takes over what runs on the agents. Returns how that differs from the backup, in sentences. */
    public CompletableFuture<List<String>> adopt(Survivors survivors) {
        return engine.submit(builder -> Adoption.decide(builder, survivors));
    }

    /** Spreads each present app over zones and nodes once it serves, as long as this master leads. */
    public void spreadOnce() {
        engine.spreadOnce();
    }

    /** Ends {@link #hold}. */
    public void resume() {
        engine.resume();
    }

    private record EngineApi(Engine engine, Ids ids) implements SchedulerApi {
        @Override
        public Snapshot snapshot() {
            return engine.published().snapshot();
        }

        @Override
        public boolean isLeading() {
            return engine.isLeading();
        }

        /** Repeated requests with the same idempotency key get the first answer again. */
        private CompletableFuture<Deployment> changeOnce(
                Options options, Function<Deployer, Decision<Entry, Effect, Deployment>> change) {
            return new ImageLookups(engine)
                    .around(surroundings -> engine.submit(builder -> {
                        Deployer deployer = new Deployer(builder, ids, surroundings.get());
                        return deployer.answered(options).orElseGet(() -> change.apply(deployer));
                    }));
        }

        @Override
        public CompletableFuture<Deployment> updateApps(List<AppUpdate> updates, AppMode mode, Options options) {
            return changeOnce(options, deployer -> new AppOperations(deployer).updateApps(updates, mode, options));
        }

        @Override
        public CompletableFuture<Deployment> deleteApp(PathId app, boolean wipe, Options options) {
            return changeOnce(options, deployer -> new AppOperations(deployer).deleteApp(app, wipe, options));
        }

        @Override
        public CompletableFuture<Deployment> updatePod(PodDefinition pod, boolean create, Options options) {
            return changeOnce(options, deployer -> new AppOperations(deployer).updatePod(pod, create, options));
        }

        @Override
        public CompletableFuture<Deployment> deletePod(PathId pod, boolean wipe, Options options) {
            return changeOnce(options, deployer -> new AppOperations(deployer).deletePod(pod, wipe, options));
        }

        @Override
        public CompletableFuture<Void> killPodInstances(PathId pod, Set<String> instances, Options options) {
            return engine.submit(builder ->
                            new TaskOperations(new Deployer(builder, ids)).killPodInstances(pod, instances, options))
                    .thenAccept(done -> {});
        }

        @Override
        public CompletableFuture<Deployment> restartApp(PathId app, Options options) {
            return changeOnce(options, deployer -> new AppOperations(deployer).restartApp(app, options));
        }

        @Override
        public CompletableFuture<Deployment> updateGroup(GroupUpdate update, boolean create, Options options) {
            return changeOnce(options, deployer -> new GroupOperations(deployer).updateGroup(update, create, options));
        }

        @Override
        public CompletableFuture<Deployment> deleteGroup(PathId group, boolean wipe, Options options) {
            return changeOnce(options, deployer -> new GroupOperations(deployer).deleteGroup(group, wipe, options));
        }

        @Override
        public CompletableFuture<GroupTimeline> timeline(PathId group) {
            return engine.submit(
                    builder -> Decision.reply(new GroupTimeline(builder.core(), group, engine.connectors().hasSecret)));
        }

        @Override
        public void abdicate() {
            engine.restart();
        }

        @Override
        public CompletableFuture<Void> enforceRole(PathId group, boolean enforceRole) {
            return engine.submit(
                            builder -> new GroupOperations(new Deployer(builder, ids)).enforceRole(group, enforceRole))
                    .thenAccept(done -> {});
        }

        @Override
        public CompletableFuture<Killed> killTasks(Set<String> tasks, KillMode how, Options options) {
            return engine.submit(
                    builder -> new TaskOperations(new Deployer(builder, ids)).killTasks(tasks, how, options));
        }

        @Override
        public CompletableFuture<Boolean> pause(PathId app, int index, boolean pause, Options options) {
            return engine.submit(
                            builder -> new TaskOperations(new Deployer(builder, ids)).pause(app, index, pause, options))
                    .thenCompose(changed -> engine.resetDelay(app).thenApply(_ -> changed));
        }

        @Override
        public CompletableFuture<@Nullable Deployment> cancelDeployment(String id, Options options) {
            return engine.submit(builder -> new Deployer(builder, ids).cancelDeployment(id, options))
                    .thenApply(revert -> revert.orElse(null));
        }

        @Override
        public CompletableFuture<StartedRelease> release(ReleaseRequest request, Options options) {
            return new ReleaseRequests(engine, ids, options).start(builder -> request);
        }

        @Override
        public CompletableFuture<StartedRelease> planRelease(
                ReleaseRequest request, ChangeReview review, Checks checks) {
            return new ReleaseRequests(engine, ids, new Options(true, true, null, review, checks)).withoutTags(request);
        }

        @Override
        public List<String> urls(PathId app) {
            Group root = snapshot().root();
            return root.runSpec(app)
                    .map(new Edges(root, engine.proxies().edges())::urls)
                    .orElse(List.of());
        }

        @Override
        public CompletableFuture<Void> abortRelease(String id, boolean rollBack, Options options) {
            return engine.submit(builder -> new Releases(builder, ids).abort(id, rollBack, options))
                    .thenAccept(done -> {});
        }

        @Override
        public CompletableFuture<Void> steerRelease(String id, Steering how, OptionalInt step, Options options) {
            return engine.submit(builder -> new Releases(builder, ids).steer(id, how, step, options))
                    .thenAccept(done -> {});
        }

        @Override
        public CompletableFuture<StartedRelease> retryRelease(String id, Options options) {
            return new ReleaseRequests(engine, ids, options)
                    .start(builder -> new Releases(builder, ids).again(id, options));
        }

        @Override
        public CompletableFuture<Void> resetDelay(PathId app) {
            return engine.resetDelay(app).thenAccept(waited -> {
                if (!waited) {
                    throw ApiError.notQueued(app);
                }
            });
        }
    }
}
