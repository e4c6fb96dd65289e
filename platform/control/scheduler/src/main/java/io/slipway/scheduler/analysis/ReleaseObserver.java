package io.slipway.scheduler.analysis;

import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.EndpointFeed;
import io.slipway.endpoints.Proxies;
import io.slipway.endpoints.ProxyKind;
import io.slipway.endpoints.Watch;
import io.slipway.marathonapi.JobRunner;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.ReleasePolicy;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Staging;
import io.slipway.runtime.skew.StoredTimes;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.hosts.Edges;
import io.slipway.scheduler.instance.Endings;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.release.Observation;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.release.ReleaseStatus;
import io.slipway.scheduler.release.Split;
import io.slipway.scheduler.release.Stage;
import io.slipway.scheduler.state.SchedulerCore;
import io.slipway.scheduler.warmup.Warmups;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects what releases decide on. On the loop. */
public final class ReleaseObserver {
    /** So many new tasks of an app stand for all. */
    private static final int TRIED_MAX = 20;

    private final SchedulerCore core;
    private final EndpointFeed feed;
    private final Proxies proxies;
    private final JobObserver jobs;
    private final Warmups warmups;
    private final RouteObserver routes;
    private final Supplier<Probes> probes;
    private Map<Key, Analysis> analyses = Map.of();

    private Map<String, AnswerCheck> answers = Map.of();

    private record Key(String release, int step, PathId app) {}

    /** Asks {@code proxies} about the tasks of divided apps. */
    public ReleaseObserver(
            SchedulerCore core,
            Warmups warmups,
            EndpointFeed feed,
            Proxies proxies,
            Supplier<Probes> probes,
            Supplier<@Nullable JobRunner> runner) {
        this.core = core;
        this.feed = feed;
        this.warmups = warmups;
        this.routes = new RouteObserver(core, proxies);
        this.proxies = proxies;
        this.probes = probes;
        this.jobs = new JobObserver(runner);
    }

    /** What observes the jobs of releases. */
    public JobObserver jobs() {
        return jobs;
    }

    /** This process no longer leads. */
    public void close() {
        proxies.watch("releases", List.of());
        proxies.watch("rolling", List.of());
        proxies.watch("tried", List.of());
        routes.close();
    }

    /**
     * Observes the releases that deploy; by their ids.
     *
     * @param published the releases that the endpoint feed shows
     */
    public Map<String, Observation> observe(List<Release> published, Instant now) {
        Edges edges = new Edges(core.root(), proxies.edges());
        warmups.advance(edges, now);
        List<Release> staged = core.releases().active().stream()
                .filter(release -> release.status().isStaged())
                .toList();
        proxies.watch(
                "releases",
                staged.stream()
                        .flatMap(release -> Split.of(release).keySet().stream())
                        .flatMap(app -> watches(app).stream())
                        .toList());
        Map<Key, Analysis> used = new HashMap<>();
        Map<String, Observation> observations = observeRolling();
        for (Release release : staged) {
            boolean shown = published.stream()
                    .anyMatch(one ->
                            one.id().equals(release.id()) && Split.of(one).equals(Split.of(release)));
            observations.put(
                    release.id(), observe(release, shown, new Analysis.Sources(proxies, probes.get(), now), used));
        }
        analyses = used;
        List<Release> deploying = core.releases().active().stream()
                .filter(release -> observations.containsKey(release.id()))
                .toList();
        Map<String, String> unrouted = routes.observe(deploying, edges, now);
        for (Release release : deploying) {
            Optional<String> why = warmups.lack(release).or(() -> Optional.ofNullable(unrouted.get(release.id())));
            observations.computeIfPresent(release.id(), (id, seen) -> seen.withUnreachable(why));
        }
        compareAnswers(deploying, observations, edges, unrouted.keySet(), now);
        return observations;
    }

    private void compareAnswers(
            List<Release> deploying,
            Map<String, Observation> observations,
            Edges edges,
            Set<String> unrouted,
            Instant now) {
        Map<String, AnswerCheck> used = new HashMap<>();
        for (Release release : deploying) {
            AnswerCheck check = Objects.requireNonNullElseGet(
                    answers.get(release.id()),
                    () -> new AnswerCheck(proxies.routes(), compared(release), release::isNew));
            used.put(release.id(), check);
            Stage stage = release.status().stage();
            if (core.deployment(release.status().deployments().get(0)).isEmpty()
                    && (stage == null || stage.phase() == Stage.Phase.RETIRING)) {
                boolean opens = opensHost(release, edges);
                Comparison result = opens && unrouted.contains(release.id())
                        ? new Comparison(Stage.Verdict.PENDING, "")
                        : check.look(now, opens);
                observations.computeIfPresent(
                        release.id(), (id, seen) -> seen.withAnswers(result.verdict(), result.message()));
            }
        }
        answers = used;
        tryNewTasks(deploying, observations, now);
    }

    private boolean opensHost(Release release, Edges edges) {
        return compared(release).stream()
                .filter(release::isNew)
                .flatMap(id -> Edges.checked(core.runSpec(id).orElseThrow()).stream())
                .anyMatch(edges::isHeard);
    }

    /** Has a rolling release that can go back keep an old instance, for half of its time limit at most. */
    private void tryNewTasks(List<Release> deploying, Map<String, Observation> observations, Instant now) {
        Set<PathId> untried = new HashSet<>();
        List<Watch> watched = new ArrayList<>();
        for (Release release : deploying) {
            ReleasePolicy policy = release.plan().policy();
            AnswerCheck check = answers.get(release.id());
            if (check == null
                    || policy.staging() != null
                    || !policy.autoRollback()
                    || core.deployment(release.status().deployments().get(0)).isEmpty()
                    || StoredTimes.hasPassed(
                            release.status().timedSince(), policy.timeout().dividedBy(2), now)) {
                continue;
            }
            for (RunSpec app : replaced(release).filter(Edges::isChecked).toList()) {
                Instant configured = app.versionInfo().lastConfigChangeAt();
                List<String> tasks =
                        warmups
                                .settled(
                                        app,
                                        serving(app, one -> one.configVersion().equals(configured)))
                                .stream()
                                .limit(TRIED_MAX)
                                .map(one -> one.taskId().value())
                                .toList();
                Comparison result = check.lookAtNew(app.id(), tasks, proxies, now);
                if (result.verdict() != Stage.Verdict.GOOD) {
                    untried.add(app.id());
                    tasks.forEach(task -> watched.add(new Watch(task, Set.of(ProxyKind.EDGE), 0, Watch.Purpose.COUNT)));
                    observations.computeIfPresent(
                            release.id(), (id, seen) -> seen.withAnswers(result.verdict(), result.message()));
                }
            }
        }
        proxies.watch("tried", watched);
        warmups.awaitAnswers(untried);
    }

    /** Also the apps that keep their tasks: a new backend can break its frontend. */
    private List<PathId> compared(Release release) {
        Staging staging = release.plan().policy().staging();
        if (staging != null && staging.checks().isEmpty()) {
            return List.of();
        }
        boolean replaces = replaced(release).findAny().isPresent();
        return release.plan().apps().keySet().stream()
                .filter(id -> (replaces || release.isNew(id))
                        && core.runSpec(id).filter(Edges::isChecked).isPresent())
                .toList();
    }

    /** One task of each app is watched, so that load balancers report every second. */
    private Map<String, Observation> observeRolling() {
        Map<String, Observation> observations = new HashMap<>();
        List<Watch> watched = new ArrayList<>();
        for (Release release : core.releases().active()) {
            if (release.status().state() == ReleaseStatus.State.DEPLOYING
                    && !release.status().isStaged()) {
                observations.put(release.id(), new Observation(List.of(), List.of(), List.of(), refusal(release)));
                release.plan().apps().keySet().stream()
                        .flatMap(id -> core.runSpec(id).stream())
                        .filter(RunSpec::isBalanced)
                        .flatMap(app -> core.instances(app.id()).stream().limit(1))
                        .forEach(one -> watched.add(
                                new Watch(one.taskId().value(), Set.of(ProxyKind.EDGE), 0, Watch.Purpose.COUNT)));
            }
        }
        proxies.watch("rolling", watched);
        return observations;
    }

    /** The apps whose tasks the release replaces. */
    private Stream<RunSpec> replaced(Release release) {
        return release.plan().before().values().stream()
                .flatMap(old -> core
                        .root()
                        .runSpec(old.id())
                        .filter(app -> !app.versionInfo()
                                .lastConfigChangeAt()
                                .equals(old.versionInfo().lastConfigChangeAt()))
                        .stream());
    }

    private Optional<String> refusal(Release release) {
        Stream<RunSpec> withHosts = release.plan().apps().keySet().stream()
                .flatMap(id -> core.runSpec(id).stream())
                .filter(app -> !Edges.checked(app).isEmpty());
        return Stream.concat(replaced(release).filter(RunSpec::isBalanced), withHosts)
                .flatMap(app -> proxies.refusal(app.id(), app.versionInfo().lastConfigChangeAt()).stream())
                .findFirst();
    }

    private List<Watch> watches(PathId app) {
        AppEndpoints endpoints = feed.apps().get(app);
        return endpoints == null ? List.of() : Watch.all(endpoints, Watch.Purpose.RELEASE);
    }

    private Observation observe(Release release, boolean shown, Analysis.Sources sources, Map<Key, Analysis> used) {
        Stage stage = Objects.requireNonNull(release.status().stage());
        Staging staging = Objects.requireNonNull(release.plan().policy().staging());
        Map<PathId, Split> splits = Split.of(release);
        List<Observation.Versions> apps = new ArrayList<>();
        Set<String> behind = new TreeSet<>(shown ? Set.of() : Set.of("the leading master"));
        List<Stage.Result> results = new ArrayList<>();
        splits.forEach((id, split) -> core.runSpec(id).ifPresent(app -> {
            List<Instance> fresh = serving(app, instance -> split.isNew(instance) && warmups.accepts(app, instance));
            List<Instance> old = serving(split.old(), instance -> !split.isNew(instance));
            Instant since =
                    fresh.stream().map(Instance::since).max(Instant::compareTo).orElse(Instant.EPOCH);
            apps.add(new Observation.Versions(
                    id,
                    split.wantedNew(app.instances()),
                    split.wantedOld(),
                    fresh.size() + Endings.count(app, core.instances(id)),
                    old.size() + Endings.count(split.old(), core.instances(id)),
                    since));
            behind.addAll(proxies.behind(watches(id)));
            if (stage.phase().measures()) {
                Key key = new Key(release.id(), stage.step(), id);
                Analysis analysis = Objects.requireNonNullElseGet(analyses.get(key), () -> new Analysis(sources.now()));
                used.put(key, analysis);
                results.addAll(analysis.results(
                        staging.checks(),
                        new Analysis.Subject(app, fresh, old, stage.weight()),
                        staging.step(stage.step()).hold(),
                        sources,
                        splits.size() > 1 ? " of " + id : ""));
            }
        }));
        return new Observation(apps, List.copyOf(behind), results, refusal(release));
    }

    private List<Instance> serving(RunSpec version, Predicate<Instance> which) {
        return core.instances(version.id()).stream()
                .filter(which)
                .filter(instance -> Serving.isServing(version, instance))
                .toList();
    }
}
