package io.slipway.deploy.apply.kinds;

import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.Packages;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.comparison.Difference;
import io.slipway.definitions.file.References;
import io.slipway.definitions.translation.FieldPath;
import io.slipway.definitions.translation.Member;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.deploy.release.Releaser;
import io.slipway.deploy.watch.InstalledApps;
import io.slipway.deploy.watch.PackageErrors;
import io.slipway.deploy.watch.PackageRemoval;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Installed packages. Their stored options also have some that no file has: those that the package manager has filled
 * in, and those of an installation from before its folder. These are noted as {@code kept}, and stay.
 */
final class PackageKind extends ObjectKind {
    private static final String OPTIONS = "options";
    private static final String KEPT = "kept";
    private static final List<String> NAME = List.of("service", "name");

    private final Function<String, Json> schemas =
            cluster.reads.by(id -> client.packages().describeInstalled(id).get("config"));
    private final Function<Version, Json> descriptions =
            cluster.reads.by(one -> client.packages().describe(one.name, one.version));
    private final Function<Packages.Installation, Json> renderings = cluster.reads.by(client.packages()::render);

    private final Function<Packages.Update, Packages.Planned> plans = cluster.reads.by(client.packages()::planOptions);
    private final Map<String, InstalledApps> started = new HashMap<>();

    private record Version(String name, String version) {}

    PackageKind(Cluster cluster) {
        super(ObjectType.PACKAGE, cluster);
    }

    /** The id of the package that an app belongs to. */
    static Optional<String> idOf(App app) {
        Json labels = app.json().get("labels");
        return labels.get("DCOS_PACKAGE_NAME")
                .text()
                .map(any -> labels.get("SLIPWAY_PACKAGE_GROUP").text(app.id()));
    }

    @Override
    Map<String, Json> read() {
        Map<String, Json> all = new TreeMap<>();
        cluster.apps().values().forEach(app -> idOf(app).ifPresent(id -> all.putIfAbsent(id, form(id, app.labels()))));
        return all;
    }

    private static Json form(String id, Map<String, String> labels) {
        Json options;
        try {
            options = Json.parse(Base64.getDecoder().decode(labels.getOrDefault("DCOS_PACKAGE_OPTIONS", "")));
        } catch (IllegalArgumentException | JsonException e) {
            options = Json.MISSING; // early versions of Cosmos did not store them
        }
        return Json.object()
                .with("package", labels.getOrDefault("DCOS_PACKAGE_NAME", ""))
                .with("version", labels.getOrDefault("DCOS_PACKAGE_VERSION", ""))
                .with(OPTIONS, OptionLeaves.tree(withoutName(id, options)));
    }

    /** The name follows from the id. */
    private static Map<List<String>, Json> withoutName(String id, Json options) {
        Map<List<String>, Json> leaves = OptionLeaves.of(options);
        leaves.computeIfPresent(
                NAME, (path, name) -> Member.resolved("/", name.text("")).equals(id) ? null : name);
        return leaves;
    }

    @Override
    Json wanted(Declared object, Json present) {
        Json file = object.json();
        if (isSet(file.get(OPTIONS)) && !file.get(OPTIONS).isObject()) {
            throw object.wrong("'options' has to be an object, such as {node: {count: 3}}");
        }
        if (present.isMissing()
                ? !cluster.appsAt(object.id()).isEmpty()
                : !present.get("package").equals(file.get("package"))) {
            throw object.wrong(present.get("package").text("an app") + " runs there; choose another id");
        }
        Map<List<String>, Json> stored = OptionLeaves.of(present.get(OPTIONS));
        Map<List<String>, Json> options = withoutName(object.id(), file.get(OPTIONS));
        options.entrySet()
                .removeIf(one -> !present.isMissing()
                        && !stored.containsKey(one.getKey())
                        && Difference.between(
                                        one.getValue(), OptionLeaves.usual(schemas.apply(object.id()), one.getKey()))
                                .isEmpty());
        Optional<List<String>> kept =
                Optional.ofNullable(cluster.notes(object.key()).get(KEPT)).map(text -> List.of(text.split(" ")));
        stored.forEach((path, value) -> {
            if (kept.map(names -> names.contains(OptionLeaves.name(path))).orElse(true)) {
                options.putIfAbsent(path, value);
            }
        });
        return only(file, "package")
                .with("version", orPresent(object, present, "version"))
                .with(OPTIONS, OptionLeaves.tree(options));
    }

    @Override
    Step plan(Declared object) {
        Step step = super.plan(object);
        List<String> apps = cluster.appsAt(object.id());
        if (step.action() == Step.Action.NONE
                && cluster.recorded(object.key())
                        .filter(item -> !item.digest().isEmpty() && item.state().matches("changed|applying"))
                        .isPresent()) {
            step = step.with(Step.Action.UPDATE)
                    .noting(List.of("it has changed since the last run, and gets the package's definition again;"
                            + " a stop or a scaling stays"));
        }
        if (step.action() == Step.Action.NONE) {
            noteKept(object, step.before());
            return cluster.deploymentOf(apps).isPresent() ? step.with(Step.Action.WAIT) : step;
        }
        Json rendered = rendered(step);
        Step change = step;
        workloads(step).stream()
                .flatMap(References::secretsOfTasks)
                .forEach(path -> cluster.requireSecretOfPackage(object, path));
        cluster.checkPolicies(object, () -> {
            Object _ = change.action() == Step.Action.CREATE
                    ? client.packages().planInstall(order(change))
                    : client.packages().planUpdate(update(change), false);
        });
        Packages.Planned plain = new Packages.Planned(List.of(), rendered);
        Optional<Packages.Planned> planned = step.action() == Step.Action.UPDATE ? planned(step) : Optional.empty();
        planned.ifPresent(_ -> cluster.deletes(object, () -> client.packages().deletions(update(change))));
        Packages.Planned plan = planned.orElse(plain);
        if (dropsOptions(step)) {
            refuseLostNodes(step, plan.definition());
        }
        return step.restarting(apps).noting(plan.changes());
    }

    /** Empty during an upgrade, while the leader cannot plan yet. */
    private Optional<Packages.Planned> planned(Step step) {
        Packages.Update update = update(step);
        return explained(step.object(), () -> {
            try {
                return Optional.of(plans.apply(update));
            } catch (ClientException e) {
                if (e.status() == 403 || e.status() == 404) {
                    return Optional.empty();
                }
                throw e;
            }
        });
    }

    private Packages.Update update(Step step) {
        String version = step.changes("version") ? step.after().get("version").text("") : "";
        boolean replace = dropsOptions(step);
        return new Packages.Update(
                step.object().id(),
                version,
                replace ? withName(step) : step.after().get(OPTIONS),
                replace);
    }

    private void noteKept(Declared object, Json installed) {
        Set<List<String>> paths =
                new HashSet<>(OptionLeaves.of(installed.get(OPTIONS)).keySet());
        paths.removeAll(OptionLeaves.of(object.json().get(OPTIONS)).keySet());
        cluster.note(
                object.key(),
                KEPT,
                paths.stream().map(OptionLeaves::name).sorted().collect(Collectors.joining(" ", "- ", "")));
    }

    private static boolean dropsOptions(Step step) {
        return !OptionLeaves.of(step.after().get(OPTIONS))
                .keySet()
                .containsAll(OptionLeaves.of(step.before().get(OPTIONS)).keySet());
    }

    /** An update that drops the option for the number of nodes returns to its default. */
    private void refuseLostNodes(Step step, Json rendered) {
        App running = cluster.apps().get(step.object().id());
        long nodes = rendered.get("instances").number(1);
        boolean hasData = rendered.at("container", "volumes").items().stream()
                .anyMatch(one -> one.get("persistent").isObject());
        if (running != null && hasData && running.instances() > nodes) {
            throw step.object()
                    .wrong("without the options that the file drops it would have " + nodes + " of its "
                            + running.instances()
                            + " nodes; write the number that you want among its options, and apply that first");
        }
    }

    private Json described(Declared object, Json form) {
        String name = form.get("package").text("");
        String version = form.get("version").text("");
        return explained(object, () -> descriptions.apply(new Version(name, version)));
    }

    private <T> T explained(Declared object, Supplier<T> call) {
        try {
            return PackageErrors.explained(client, object.json().get("package").text(""), call);
        } catch (DeployException e) {
            throw object.wrong(String.valueOf(e.getMessage()));
        }
    }

    private Json withName(Step step) {
        Json options = step.after().get(OPTIONS);
        Json schema = keepsDefinition(step)
                ? schemas.apply(step.object().id())
                : described(step.object(), step.after()).get("config");
        boolean named = schema.at("properties", "service", "properties", "name").isObject();
        return named && options.at("service", "name").isMissing()
                ? new FieldPath(List.copyOf(NAME))
                        .set(options, Json.of(step.object().id().substring(1)))
                : options;
    }

    private Packages.Installation order(Step step) {
        Json form = step.after();
        return new Packages.Installation(
                form.get("package").text(""),
                form.get("version").text(""),
                withName(step),
                step.object().id());
    }

    /** Whether the installed definition stays, whose version no repository may have any more. */
    private static boolean keepsDefinition(Step step) {
        return step.action() == Step.Action.UPDATE && !step.changes("version");
    }

    private Json rendered(Step step) {
        return (keepsDefinition(step) ? planned(step) : Optional.<Packages.Planned>empty())
                .map(Packages.Planned::definition)
                .orElseGet(() -> {
                    Packages.Installation order = order(step);
                    return explained(step.object(), () -> renderings.apply(order));
                });
    }

    @Override
    public List<Json> workloads(Step step) {
        Json rendered = rendered(step);
        return Releaser.members(rendered.get("apps").isArray() ? only(rendered, "id", "apps", "groups") : rendered);
    }

    @Override
    void write(Step step) {
        String id = step.object().id();
        if (step.action() == Step.Action.CREATE) {
            new PackageRemoval(cluster.caller, client, cluster.timeout()).install(order(step));
        } else if (cluster.deletions.containsKey(step.object().key())) {
            client.packages().updateDeletingData(update(step), false);
        } else if (step.action() == Step.Action.UPDATE) {
            client.packages().update(update(step));
        }
        started.put(id, InstalledApps.read(client, id));
        cluster.refresh();
        noteKept(step.object(), present(id));
    }

    /** All start before it waits for the first. Each is done at once, so that its options are known if it fails. */
    @Override
    public void apply(List<Step> steps, Consumer<Step> done) {
        super.apply(steps, done);
        for (Step step : steps) {
            Optional.ofNullable(started.remove(step.object().id()))
                    .ifPresent(apps -> apps.await(cluster.caller, client, cluster.timeout()));
        }
        cluster.refresh();
    }

    /** A package finds those that it uses at its installation, by their names. A Compose template uses edge. */
    @Override
    public List<String> mentions(Declared object) {
        Set<String> used = !present(object.id()).isMissing()
                ? Set.of()
                : described(object, object.json()).at("config", "properties").fields().values().stream()
                        .map(section -> section.at("properties", "app", "default")
                                .text("")
                                .replaceFirst("^/", ""))
                        .collect(Collectors.toSet());
        boolean needsEdge = present(object.id()).isMissing()
                && described(object, object.json()).get("compose").isObject();
        Stream<Declared> others = cluster.source
                .of(ObjectType.PACKAGE)
                .filter(other -> used.contains(other.json().get("package").text(""))
                        || (needsEdge && other.json().get("package").text("").equals("edge")));
        return Stream.concat(texts(object.json().get(OPTIONS)), others.map(Declared::id))
                .toList();
    }

    @Override
    public void remove(String id, boolean wipe) {
        client.packages()
                .uninstall(new Packages.Removal(present(id).get("package").text(""), id, false, wipe));
        new PackageRemoval(cluster.caller, client, cluster.timeout()).await(id);
    }

    @Override
    public boolean needsOthers(String id) {
        return cluster.appsAt(id).stream()
                .map(cluster.apps()::get)
                .anyMatch(app -> app.labels().containsKey("SLIPWAY_NEEDS_APPS"));
    }

    @Override
    public void listUsers(String id, boolean wipe) {
        cluster.guard().uninstalling(id, wipe);
    }

    @Override
    public void listData(String id) {
        cluster.guard().wiping(id, cluster.appsAt(id));
    }
}
