package io.slipway.deploy.apply.kinds;

import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.ReleasePlan;
import io.slipway.client.ReleasePolicy;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.file.References;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.deploy.apply.source.SourceFile;
import io.slipway.deploy.release.Releaser;
import io.slipway.marathonapi.ReleaseLabels;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Apps and pods. The cluster compares them, by the same decision that a release makes. */
final class WorkloadKind extends ObjectKind {
    private static final String JOBS = "releaseJobs";
    private static final Pattern MEMBER = Pattern.compile("/apps\\(([0-9]+)\\)");
    private static final int ASSIGNED_MIN = 10_000;
    private static final int ASSIGNED_MAX = 20_000;
    private static final int COMPARED_AT_ONCE = 1000;
    private static final int RELEASED_AT_ONCE = 50;
    private static final ReleasePolicy PLAIN =
            new ReleasePolicy("rolling", false, Duration.ofMinutes(10), 3, Duration.ZERO).onNewCommit("replace");

    WorkloadKind(Cluster cluster) {
        super(ObjectType.APP, cluster);
    }

    @Override
    public boolean has(ObjectType other) {
        return other == ObjectType.APP || other == ObjectType.POD;
    }

    @Override
    Map<String, Json> read() {
        Map<String, Json> all = new TreeMap<>();
        cluster.apps().values().stream()
                .filter(app -> PackageKind.idOf(app).isEmpty())
                .forEach(app ->
                        all.put(app.id(), form(app.isPod() ? app.json().with("instances", Json.MISSING) : app.json())));
        return all;
    }

    /** Without what differs between equal definitions. */
    private static Json form(Json definition) {
        Map<String, Json> labels = new LinkedHashMap<>(definition.get("labels").fields());
        labels.keySet().removeAll(ReleaseLabels.ALL);
        return Json.object(definition.fields())
                .with("version", Json.MISSING)
                .with("versionInfo", Json.MISSING)
                .with("labels", Json.object(labels));
    }

    @Override
    Json wanted(Declared object, Json present) {
        return new Succession(cluster).labelled(object.json().with(JOBS, Json.MISSING));
    }

    private List<Json> members(Collection<Declared> objects) {
        return objects.stream().map(one -> wanted(one, Json.MISSING)).toList();
    }

    private static List<List<Declared>> byFile(Stream<Declared> objects) {
        return List.copyOf(objects.collect(
                        Collectors.groupingBy(one -> one.file().name(), LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    /** All members of the files of these objects, because a file is released as a whole. */
    private List<List<Declared>> files(Stream<Declared> objects) {
        Set<String> names = objects.map(one -> one.file().name()).collect(Collectors.toSet());
        return byFile(cluster.source.objects().stream()
                .filter(one -> has(one.type()) && names.contains(one.file().name())));
    }

    @Override
    public List<Step> plan(List<Declared> objects, List<String> errors) {
        List<Step> steps = new ArrayList<>();
        List<Declared> batch = new ArrayList<>();
        new Succession(cluster).announce();
        for (List<Declared> file : files(objects.stream())) {
            file.forEach(one -> check(one, errors));
            batch.addAll(file);
            if (batch.size() >= COMPARED_AT_ONCE) {
                compare(batch, steps, errors);
                batch.clear();
            }
        }
        if (!batch.isEmpty()) {
            compare(batch, steps, errors);
        }
        files(steps.stream()
                        .filter(step -> step.action().changes() && step.compared())
                        .map(Step::object))
                .forEach(file -> checkPolicy(file, errors));
        Set<String> asked = objects.stream().map(Declared::key).collect(Collectors.toSet());
        return steps.stream()
                .filter(step -> asked.contains(step.object().key()))
                .toList();
    }

    private void check(Declared object, List<String> errors) {
        try {
            References.secrets(object.json()).forEach(path -> cluster.requireSecret(object, path));
            new Succession(cluster).refuseSecondWriter(object);

        } catch (DeployException e) {
            errors.add(String.valueOf(e.getMessage()));
        }
        App running = cluster.apps().get(object.id());
        if (running != null && PackageKind.idOf(running).isPresent()) {
            errors.add(
                    object.placed("a package is installed there; describe it among 'packages', or choose another id"));
        }
    }

    /**
     * Returns whether the cluster accepts them. A refusal of many files is traced to its causes by halving them.
     */
    private boolean compare(List<Declared> batch, List<Step> steps, List<String> errors) {
        try {
            ReleasePlan plan = cluster.releaser.preview(
                    compared(batch), cluster.releaser.terms().completed(PLAIN), cluster.apps(), provided(batch));

            Map<String, ReleasePlan.AppChange> changes = new HashMap<>();
            plan.changes().forEach(change -> changes.put(change.id(), change));
            batch.forEach(one -> steps.add(step(one, Objects.requireNonNull(changes.get(one.id()), one.id()))));
            plan.codedWarnings().stream()
                    .filter(one -> plan.warnings().contains(one.message())
                            && !cluster.source.resolves(one)) // the client reports the others
                    .filter(one -> cluster.isDryRun() || cluster.isStrict()) // else the release itself prints them
                    .forEach(one -> cluster.warn(one.message()));
            return true;
        } catch (ClientException e) {
            if (e.status() / 100 != 4 || e.status() == 401) {
                throw e;
            }
            List<List<Declared>> files = byFile(batch.stream());
            if (files.size() == 1) {
                refused(batch, e, steps, errors);
                return false;
            }
            int half = files.subList(0, files.size() / 2).stream()
                    .mapToInt(List::size)
                    .sum();
            boolean first = compare(batch.subList(0, half), steps, errors);
            boolean second = compare(batch.subList(half, batch.size()), steps, errors);
            if (first && second && e.status() != 413 && !cluster.isPending(e)) {
                errors.addAll(together(batch, e));
            }
            return first && second && e.status() == 413;
        }
    }

    /** What is wrong only with these files together, such as a host in two of them. */
    private static List<String> together(List<Declared> batch, ClientException refusal) {
        if (refusal.details().isEmpty()) {
            return List.of(String.valueOf(refusal.getMessage()));
        }
        return refusal.details().stream()
                .map(one -> {
                    Matcher member = MEMBER.matcher(one.path());
                    String text = String.join("; ", one.errors());
                    return member.lookingAt()
                            ? batch.get(Integer.parseInt(member.group(1))).placed(text)
                            : text;
                })
                .toList();
    }

    /** Only those that a new commit replaces have its labels. */
    private List<Json> compared(List<Declared> batch) {
        List<Json> all = new ArrayList<>();
        for (List<Declared> file : byFile(batch.stream())) {
            cluster.releaser.use(Json.object()
                    .with("onNewCommit", file.get(0).file().release().get("onNewCommit")));
            all.addAll(cluster.releaser.withBuild(members(file)));
        }
        return all;
    }

    private List<String> provided(List<Declared> objects) {
        return cluster.provided(objects.stream()
                .flatMap(one -> Stream.concat(Stream.of(one.json()), one.json().get(JOBS).items().stream()))
                .toList());
    }

    private void refused(List<Declared> file, ClientException refusal, List<Step> steps, List<String> errors) {
        if (cluster.isPending(refusal)) {
            file.forEach(one -> steps.add(Step.unknown(
                    one,
                    cluster.apps().containsKey(one.id()) ? guess(one) : Step.Action.CREATE,
                    "until the teams and policies are applied, " + refusal.getMessage())));
        } else {
            String text = Releaser.refusal(file.get(0).file().definition(), refusal);
            errors.addAll(
                    refusal.details().isEmpty()
                            ? List.of(file.get(0).placed(text))
                            : text.lines().skip(1).map(String::strip).toList());
        }
    }

    private Step step(Declared object, ReleasePlan.AppChange change) {
        String jobs = isSet(object.json().get(JOBS))
                ? Declared.digest(object.json().get(JOBS).toString())
                : "";
        boolean otherJobs = cluster.recorded(object.key())
                .filter(item -> !item.digest().isEmpty()
                        && !item.notes().getOrDefault(JOBS, "").equals(jobs))
                .isPresent();
        List<String> runs = object.json().get(JOBS).items().stream()
                .map(job -> "runs the job " + job.get("id").text(job.get("from").text("") + "/release"))
                .toList();
        cluster.note(object.key(), JOBS, jobs);
        Step step = step(cluster, object, wanted(object, Json.MISSING), change);
        if (step.action().changes() || (otherJobs && !jobs.isEmpty())) {
            return (step.action().changes() ? step : step.with(Step.Action.UPDATE)).noting(runs);
        }
        boolean busy = !isSet(object.json().get("autoscale"))
                && cluster.deploymentOf(List.of(object.id())).isPresent();
        return busy ? step.with(Step.Action.WAIT) : step;
    }

    /** The step for the cluster's answer about one app or pod. */
    static Step step(Cluster cluster, Declared object, Json written, ReleasePlan.AppChange change) {
        if (change.action().equals("create")) {
            return Step.between(object, Json.MISSING, written.with("id", Json.MISSING));
        } else if (change.action().equals("none")) {
            return Step.of(object, Step.Action.NONE);
        }
        return Step.between(object, form(change.before()), form(change.after()))
                .with(Step.Action.UPDATE)
                .restarting(change.action().equals("restart") ? List.of(change.id()) : List.of())
                .noting(change.reasons());
    }

    private ReleasePolicy policy(List<Declared> file) {
        return cluster.releaser
                .use(file.get(0).file().release())
                .withJobs(file.get(0).json().get(JOBS).items());
    }

    private static boolean isPlain(ReleasePolicy policy) {
        return policy.strategy().equals("rolling") && policy.jobs().isEmpty();
    }

    private void checkPolicy(List<Declared> file, List<String> errors) {
        try {
            ReleasePolicy policy = policy(file);
            if (!isPlain(policy)) {
                cluster.releaser.preview(members(file), policy, cluster.apps(), provided(file));
            }
        } catch (ClientException e) {
            refused(file, e, new ArrayList<>(), errors);
        } catch (DeployException e) {
            errors.add(file.get(0).file().path() + ": " + e.getMessage());
        }
    }

    /** Files with the same plain policy share a release, so that many do not take turns. */
    @Override
    public void apply(List<Step> steps, Consumer<Step> done) {
        Map<String, Step> open =
                steps.stream().collect(Collectors.toMap(step -> step.object().key(), step -> step));
        Map<ReleasePolicy, List<Declared>> shared = new HashMap<>();
        new Succession(cluster).announce();
        List<List<Declared>> releases = new ArrayList<>();
        for (List<Declared> file :
                files(steps.stream().filter(step -> step.action().changes()).map(Step::object))) {
            ReleasePolicy policy = policy(file);
            List<Declared> release = isPlain(policy) ? shared.get(policy) : null;
            if (release == null || release.size() >= RELEASED_AT_ONCE) {
                release = new ArrayList<>();
                releases.add(release);
                shared.put(policy, release);
            }
            release.addAll(file);
        }
        for (List<Declared> release : releases) {
            SourceFile first = release.get(0).file();
            cluster.releaser.use(first.release());
            if (byFile(release.stream()).size() == 1 && cluster.left.isEmpty() && !hasLoginOfPreview(release)) {
                cluster.releaser.release(first.definition(), null);
            } else {
                cluster.releaser.release(
                        release.size() == 1 ? release.get(0).id() : cluster.source.path(),
                        members(release),
                        release.get(0).json().get(JOBS).items());
            }
            release.stream()
                    .flatMap(one -> Stream.ofNullable(open.remove(one.key())))
                    .forEach(done);
        }
        super.apply(List.copyOf(open.values()), done);
    }

    /** The file itself lacks that login. */
    private boolean hasLoginOfPreview(List<Declared> release) {
        return cluster.source.head().at("preview", "login").isObject()
                && release.stream()
                        .flatMap(one -> one.json().get("labels").fields().keySet().stream())
                        .anyMatch(label -> label.matches("HAPROXY_[0-9]+_LOGIN"));
    }

    /** Only for a step that waits. */
    @Override
    void write(Step step) {
        cluster.await(step.object().id());
    }

    @Override
    public List<Json> workloads(Step step) {
        return Releaser.counted(members(List.of(step.object())), cluster.apps());
    }

    @Override
    public List<String> after(Declared object) {
        return References.dependencies(object.json()).toList();
    }

    @Override
    public boolean isChecked() {
        return false;
    }

    @Override
    public Map<String, Json> export() {
        Map<String, Json> all = new TreeMap<>(all());
        all.replaceAll((id, app) -> withoutAssignedPorts(app));
        all.replaceAll((id, app) -> isSet(app.get("autoscale"))
                ? app.with("instances", Json.MISSING).with("scaling", Json.MISSING)
                : app);
        return all;
    }

    /** Another cluster may have given an assigned port to another app. Those that clients reach at edge stay. */
    private static Json withoutAssignedPorts(Json app) {
        Json labels = app.get("labels");
        if (app.get("requirePorts").flag(false)
                || (isSet(labels.get("HAPROXY_GROUP")) && !isSet(labels.get("HAPROXY_0_VHOST")))) {
            return app;
        }
        Json own = free(app, "portDefinitions", "port");
        return app.get("container").isObject()
                ? own.with("container", free(app.get("container"), "portMappings", "servicePort"))
                : own;
    }

    private static Json free(Json holder, String list, String field) {
        List<Json> ports = holder.get(list).items().stream()
                .map(port -> port.get(field).number(0) >= ASSIGNED_MIN
                                && port.get(field).number(0) <= ASSIGNED_MAX
                        ? port.with(field, 0)
                        : port)
                .toList();
        return ports.isEmpty() ? holder : holder.with(list, Json.array(ports));
    }

    /** Its data is left to {@link OwnVolumes}. */
    @Override
    public void remove(String id, boolean wipe) {
        boolean pod = new App(present(id)).isPod();
        cluster.awaitRemoval(
                pod ? client.pods().remove(id, cluster.force()) : client.apps().remove(id, cluster.force(), false), id);
    }

    @Override
    public List<String> volumeUsers(String id) {
        return List.of(id);
    }
}
