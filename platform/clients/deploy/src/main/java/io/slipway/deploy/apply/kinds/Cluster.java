package io.slipway.deploy.apply.kinds;

import io.slipway.client.App;
import io.slipway.client.Change;
import io.slipway.client.ClientException;
import io.slipway.client.Deployment;
import io.slipway.client.Folders;
import io.slipway.client.Secret;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Team;
import io.slipway.client.json.Json;
import io.slipway.compose.template.GeneratedSecret;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.file.References;
import io.slipway.deploy.Caller;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.deploy.apply.source.Source;
import io.slipway.deploy.release.ReleaseTerms;
import io.slipway.deploy.release.Releaser;
import io.slipway.deploy.watch.DataGuard;
import io.slipway.deploy.watch.RequestErrors;
import io.slipway.deploy.watch.Rollout;
import io.slipway.runtime.codes.ErrorCode;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cluster as one command sees it. Each list is read once, until {@link #refresh}. Not thread-safe. */
public final class Cluster {
    final Caller caller;
    final SlipwayClient client;
    final Releaser releaser;
    final Source source;
    final boolean prunes;
    final Reads reads;

    /** The secrets that are still to get a new value. */
    final Set<String> changing = new HashSet<>();

    /** What changes delete of the stored data, by {@link Declared#key}. */
    final Map<String, List<String>> deletions = new TreeMap<>();

    private boolean deletionsShown;

    /** The apps and pods that have left the files, and whether this run removes them. */
    final Map<String, Boolean> left = new TreeMap<>();

    private final Set<String> declared;
    private final Supplier<NavigableMap<String, App>> apps;
    private final Supplier<List<String>> teams;
    private final Supplier<Boolean> logins;
    private final Supplier<Map<String, Secret>> secrets;
    private final Supplier<Map<String, String>> deployments;
    private final Map<String, Folders.Item> recorded = new HashMap<>();
    private final Map<String, Map<String, String>> notes = new HashMap<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private boolean awaitsRights;
    private boolean knowsPolicies = true;
    private boolean awaitsImages;

    /**
     * Reads nothing yet.
     *
     * @param releaser has the caller and the client
     * @param prunes whether what has left the files is removed
     */
    public Cluster(Releaser releaser, Source source, boolean prunes) {
        this.caller = releaser.caller();
        this.client = releaser.client();
        this.releaser = releaser;
        this.source = source;
        this.prunes = prunes;
        this.declared = source.objects().stream().map(Declared::key).collect(Collectors.toSet());
        this.reads = new Reads(releaser);
        this.apps = reads.of(this::readApps);
        this.teams = reads.of(
                () -> client.teams().list().stream().map(Team.Summary::name).toList());
        this.logins = reads.of(() -> client.about().features().auth());
        this.secrets = reads.of(this::readSecrets);
        this.deployments = reads.of(this::readDeployments);
    }

    /** The same cluster for other files, with nothing read or recorded. */
    public Cluster with(Source other) {
        return new Cluster(releaser, other, prunes);
    }

    /** Takes what the masters have recorded about objects. */
    public void remember(List<Folders.Folder> folders) {
        folders.forEach(folder -> folder.objects().forEach(one -> recorded.put(one.kind() + " " + one.id(), one)));
    }

    /** What an earlier run has recorded, by {@link Declared#key}. */
    public Optional<Folders.Item> recorded(String key) {
        return Optional.ofNullable(recorded.get(key));
    }

    /** What is to be remembered about an object, because the cluster does not return it. */
    public Map<String, String> notes(String key) {
        return notes.getOrDefault(key, recordedNotes(key));
    }

    Map<String, String> recordedNotes(String key) {
        return recorded(key).map(Folders.Item::notes).orElse(Map.of());
    }

    /** An empty value removes the note. */
    void note(String key, String name, String value) {
        Map<String, String> changed = new TreeMap<>(notes(key));
        changed.put(name, value);
        changed.remove(name, "");
        notes.put(key, changed);
    }

    /** Whether it is described as it was when it was last applied. */
    boolean isAsApplied(Declared object) {
        return recorded(object.key())
                .filter(item -> item.digest().equals(object.digest()))
                .isPresent();
    }

    /** Adds a warning that concerns no single step. */
    public void warn(String text) {
        warnings.add(text);
    }

    /** The message for a failed request, with its details and what to do next. */
    public String explained(ClientException failure) {
        return RequestErrors.of(failure, releaser.url());
    }

    /** The terms of its releases. */
    public ReleaseTerms releases() {
        return releaser.terms();
    }

    /** All warnings so far. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Says that an app or pod has left the files. */
    public void hasLeft(String id, boolean removed) {
        left.put(id, removed);
    }

    /** Says which steps are still to be applied, so that dry runs are judged by their teams and policies. */
    public void awaitRights(List<Step> steps) {
        List<Step> pending = steps.stream()
                .filter(step -> step.action().changes() && step.object().is(ObjectType.TEAM, ObjectType.POLICY))
                .toList();
        List<String> newTeams = pending.stream()
                .filter(step -> step.object().is(ObjectType.TEAM) && step.action() == Step.Action.CREATE)
                .map(step -> step.object().id())
                .toList();
        Map<String, Json> rules = new TreeMap<>();
        pending.stream()
                .filter(step -> step.object().is(ObjectType.POLICY))
                .forEach(step -> rules.put(
                        step.object().id(), Json.texts(step.after().get("rules").texts())));
        awaitsRights = !pending.isEmpty();
        knowsPolicies = releaser.assumptions().assume(newTeams, rules)
                && pending.stream().noneMatch(step -> step.changes("enforce"));
    }

    /** Says whether a secret, a team or a package of the folder is still to be applied, which a pull may need. */
    public void awaitImages(boolean pending) {
        awaitsImages = pending;
    }

    /**
     * Runs the dry run of a change, of which only the verdict of the policies counts. Its other refusals may be about
     * what the folder brings, or about a viewer's role; the change itself is checked again.
     */
    void checkPolicies(Declared object, Runnable dryRun) {
        try {
            releaser.warnings().muted(() -> {
                dryRun.run();
                return object;
            });
        } catch (ClientException e) {
            if (e.is(ErrorCode.POLICY_REFUSED) && !isPending(e)) {
                throw object.wrong(String.valueOf(e.getMessage()));
            } else if (e.status() / 100 != 4 || e.status() == 401) {
                throw e;
            }
        }
    }

    /** Whether a team or a policy of the folder may still permit it. It is checked again when those are applied. */
    boolean isPending(ClientException refusal) {
        return refusal.status() == 403
                && awaitsRights
                && (!knowsPolicies || refusal.refusedFields().isEmpty());
    }

    boolean awaitsImages() {
        return awaitsImages;
    }

    /** Notes what a change deletes. What turns up after the user was asked is left to the masters to refuse. */
    void deletes(Declared object, Supplier<List<String>> data) {
        if (!deletionsShown) {
            deletions.put(object.key(), data.get());
            deletions.values().removeIf(List::isEmpty);
        }
    }

    /** Shows what the changes delete, and returns the keys of their objects. */
    public List<String> listDeletions() {
        deletionsShown = true;
        deletions.forEach((key, data) -> guard().lines("The change of " + key + " deletes:", data));
        return List.copyOf(deletions.keySet());
    }

    /** Drops all that was read. */
    public void refresh() {
        reads.drop();
    }

    /** All apps and pods, by id. */
    NavigableMap<String, App> apps() {
        return apps.get();
    }

    private NavigableMap<String, App> readApps() {
        NavigableMap<String, App> all = new TreeMap<>();
        client.apps().list().forEach(app -> all.put(app.id(), app));
        client.pods()
                .list()
                .forEach(pod -> all.put(pod.id(), new App(pod.definition().with("instances", pod.wanted()))));
        return all;
    }

    /** The ids of the apps and pods at or below a path. */
    List<String> appsAt(String path) {
        return apps().subMap(path, path + "0").keySet().stream()
                .filter(id -> Source.isWithin(id, path))
                .toList();
    }

    List<String> teams() {
        return teams.get();
    }

    /** Whether a team exists, or will when the folder is applied. */
    boolean expectsTeam(String name) {
        return declares(ObjectType.TEAM.key(name)) || teams().contains(name);
    }

    boolean hasLogins() {
        return logins.get();
    }

    boolean declares(String key) {
        return declared.contains(key);
    }

    /** By path, without values. */
    Map<String, Secret> secrets() {
        return secrets.get();
    }

    private Map<String, Secret> readSecrets() {
        Map<String, Secret> all = new TreeMap<>();
        client.secrets().describeAll("").forEach(secret -> all.put(secret.path(), secret));
        return all;
    }

    /** Throws unless a secret that an object names exists, or will. */
    void requireSecret(Declared object, String written) {
        String path = written.replaceFirst("^/", "");
        if (!path.isEmpty() && !secrets().containsKey(path) && !brings(path)) {
            throw noSecret(object, path);
        }
    }

    /** The same for a package, whose tasks have to start before they can make more than its generated secrets. */
    void requireSecretOfPackage(Declared object, String written) {
        String path = written.replaceFirst("^/", "");
        boolean own = Source.isWithin("/" + path, object.id());
        if (own
                && !path.matches(".*/(password(-hash)?|backup-key)")
                && GeneratedSecret.of(path.replaceFirst(".*/", "")).isEmpty()
                && !secrets().containsKey(path)
                && !declaresSecret(path)) {
            throw noSecret(object, path);
        }
        requireSecret(object, written);
    }

    private static DeployException noSecret(Declared object, String path) {
        return object.wrong("there is no secret '" + path + "'; add it to 'secrets', or create it");
    }

    /**
     * What these apps name and the masters cannot find yet: the folder's own secrets, and all images while a registry
     * or a login for one may still be missing.
     */
    List<String> provided(List<Json> apps) {
        return apps.stream()
                .flatMap(app -> Stream.concat(
                        References.secrets(app).filter(path -> !secrets().containsKey(path) && brings(path)),
                        References.images(app).filter(any -> awaitsImages)))
                .distinct()
                .toList();
    }

    /** Packages and Compose projects make the secrets below their paths. */
    private boolean brings(String path) {
        return declaresSecret(path)
                || Stream.concat(source.of(ObjectType.PACKAGE), source.of(ObjectType.COMPOSE))
                        .anyMatch(one -> Source.isWithin("/" + path, one.id()));
    }

    private boolean declaresSecret(String path) {
        return declares(ObjectType.SECRET.key(path))
                || source.of(ObjectType.USER)
                        .anyMatch(user -> UserKind.secret(user).equals(path));
    }

    /** The value of a secret; empty for an empty path. */
    String value(String secret) {
        return secret.isEmpty()
                ? ""
                : client.secrets()
                        .find(secret)
                        .orElseThrow(() -> new DeployException("there is no secret '" + secret + "'."))
                        .strip();
    }

    /** Changes with the value of a secret, and tells nothing of it. */
    String version(String secret) {
        return Optional.ofNullable(secrets().get(secret.replaceFirst("^/", "")))
                .flatMap(one -> one.versions().stream().findFirst())
                .map(version -> version.number() + " " + version.created())
                .orElse("");
    }

    /** The running deployment of one of these apps and pods. */
    Optional<String> deploymentOf(List<String> ids) {
        Map<String, String> running = deployments.get();
        return ids.stream().flatMap(id -> Stream.ofNullable(running.get(id))).findFirst();
    }

    private Map<String, String> readDeployments() {
        Map<String, String> all = new HashMap<>();
        for (Deployment one : client.deployments().list()) {
            one.affectedApps().forEach(id -> all.put(id, one.id()));
            one.json().get("affectedPods").texts().forEach(id -> all.put(id, one.id()));
        }
        return all;
    }

    /** Returns when the deployment of the apps and pods at a path has ended, if they have one. */
    void await(String path) {
        refresh();
        List<String> ids = appsAt(path);
        deploymentOf(ids).ifPresent(id -> await(new Change(id, ""), ids));
    }

    /** Returns when a deployment has ended, and these apps are ready. */
    void await(Change change, List<String> apps) {
        new Rollout(caller, client).await(change, apps, timeout());
    }

    /** Returns when an app or pod is gone. */
    void awaitRemoval(Change change, String id) {
        new Rollout(caller, client).awaitRemoval(change, List.of(id), timeout());
    }

    Duration timeout() {
        return releaser.terms().timeout();
    }

    boolean force() {
        return releaser.terms().chosen().force();
    }

    boolean isDryRun() {
        return releaser.terms().dryRun();
    }

    /** Whether warnings count as errors. */
    public boolean isStrict() {
        return releaser.terms().chosen().strict();
    }

    DataGuard guard() {
        return new DataGuard(client, caller.clock().now(), caller::note);
    }
}
