package io.slipway.deploy.apply;

import io.slipway.client.ClientException;
import io.slipway.client.Folders;
import io.slipway.client.SlipwayClient;
import io.slipway.definitions.comparison.BuildInfo;
import io.slipway.definitions.translation.Member;
import io.slipway.deploy.apply.kinds.Cluster;
import io.slipway.deploy.apply.kinds.OwnVolumes;
import io.slipway.deploy.apply.kinds.Step;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.Source;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What the masters have recorded about a folder and the others, and its changes. Not thread-safe. */
final class Records {
    /** In place of the digest of a description. */
    private static final String UNFINISHED = "unfinished";

    private final SlipwayClient client;
    private final Cluster cluster;
    private final Source source;
    private final BuildInfo build;
    private final Optional<String> repository;
    private final boolean takeOver;
    private final Optional<PreviewTerms> preview;
    private final Map<String, Folders.Folder> owners = new HashMap<>();
    private List<Folders.Item> own = List.of();
    private boolean unfinished = true;

    /** Reads nothing yet. */
    Records(
            SlipwayClient client,
            Cluster cluster,
            Source source,
            BuildInfo build,
            Map<String, String> environment,
            Optional<PreviewTerms> preview,
            boolean takeOver) {
        this.client = client;
        this.cluster = cluster;
        this.source = source;
        this.preview = preview;
        this.build = build;
        this.repository =
                Optional.ofNullable(environment.get("SLIPWAY_REPOSITORY")).filter(name -> !name.isEmpty());
        this.takeOver = takeOver;
    }

    Source source() {
        return source;
    }

    Optional<PreviewTerms> preview() {
        return preview;
    }

    /** Returns this folder, if it was applied before. With {@code check} its objects have their states. */
    Optional<Folders.Folder> read(boolean check) {
        List<Folders.Folder> all = client.folders().list("/", check);
        cluster.remember(all);
        all.forEach(folder -> folder.objects().forEach(item -> owners.put(item.kind() + " " + item.id(), folder)));
        Optional<Folders.Folder> folder = all.stream().filter(this::isThis).findFirst();
        own = folder.map(Folders.Folder::objects).orElse(List.of());
        return folder;
    }

    private boolean isThis(Folders.Folder folder) {
        return folder.name().equals(source.name()) && folder.path().equals(source.path());
    }

    /** The objects that this folder had. */
    List<Folders.Item> own() {
        return own;
    }

    /** An object of another folder at or below a path, in words. */
    Optional<String> foreignAt(String path) {
        return owners.entrySet().stream()
                .filter(one -> !isThis(one.getValue()))
                .filter(one -> Source.isWithin(Member.resolved("/", one.getKey().split(" ", 2)[1]), path)
                        || Source.isWithin(one.getValue().path(), path))
                .map(one -> "the folder '" + one.getValue().name() + "' has the " + one.getKey())
                .sorted()
                .findFirst();
    }

    /** The folder that keeps this one from applying an object. */
    Optional<Folders.Folder> otherOwner(Declared object) {
        return Optional.ofNullable(owners.get(object.key()))
                .filter(folder -> !isThis(folder) && !object.isForeign() && !takeOver);
    }

    /** Has the masters check the folder and the objects that it would claim, without recording them. */
    void check(Plan plan) {
        send(claims(plan), List.of(), true);
    }

    /**
     * Claims the objects that will change, and records those that are as described already. It renews a preview.
     */
    void begin(Plan plan) {
        send(
                claims(plan),
                plan.leftovers().stream()
                        .filter(one -> one.fate() == Leftover.Fate.FORGET)
                        .map(Records::key)
                        .toList(),
                false);
    }

    private List<Folders.Claim> claims(Plan plan) {
        List<Folders.Claim> items = new ArrayList<>();
        for (Step step : plan.steps()) {
            boolean settled = step.action() == Step.Action.NONE && step.compared();
            if (!step.object().isForeign() && !(settled && isRecorded(step.object()))) {
                items.add(item(step.object(), settled));
            }
        }
        return items;
    }

    private boolean isRecorded(Declared object) {
        return Optional.ofNullable(owners.get(object.key()))
                .filter(this::isThis)
                .flatMap(any -> cluster.recorded(object.key()))
                .filter(item -> item.digest().equals(object.digest())
                        && item.file().equals(object.file().name())
                        && item.notes().equals(cluster.notes(object.key()))
                        && !item.state().matches("changed|applying"))
                .isPresent();
    }

    /** Before they exist, so that an interrupted run still knows that it has created them. */
    void creating(List<Step> steps) {
        List<Folders.Claim> items = steps.stream()
                .filter(step -> step.action() == Step.Action.CREATE)
                .map(step -> claim(step.object(), Optional.empty(), true))
                .toList();
        if (!items.isEmpty()) {
            send(items, List.of(), false);
        }
    }

    /** Records objects that are now as described. It renews a preview. */
    void applied(List<Step> steps) {
        send(
                steps.stream()
                        .map(Step::object)
                        .filter(one -> !one.isForeign())
                        .map(one -> item(one, true))
                        .toList(),
                List.of(),
                false);
    }

    /**
     * Records new objects as their release has made them, so that they count as the folder's if this run is killed.
     */
    void started(List<Step> steps) {
        try {
            if (!steps.isEmpty()) {
                send(
                        steps.stream()
                                .map(step -> claim(step.object(), Optional.of(UNFINISHED), false))
                                .toList(),
                        List.of(),
                        false);
            }
        } catch (ClientException e) {
            // The release has to be followed all the same, and its end records them.
        }
    }

    void forget(List<Step> steps) {
        if (!steps.isEmpty()) {
            send(
                    List.of(),
                    steps.stream()
                            .map(step -> new Folders.Key(
                                    step.object().type().word(), step.object().id()))
                            .toList(),
                    false);
        }
    }

    /** Before an object is removed whose volumes are deleted afterwards. */
    void wiping(Leftover leftover, String volumes) {
        Folders.Item item = leftover.item();
        Map<String, String> notes = new TreeMap<>(item.notes());
        notes.put(OwnVolumes.NOTE, volumes);
        send(
                List.of(new Folders.Claim(item.kind(), item.id(), item.file(), Optional.of(UNFINISHED), false, notes)),
                List.of(),
                false);
    }

    /** Records that the run has succeeded. It renews a preview. */
    void finished() {
        unfinished = false;
        send(List.of(), List.of(), false);
    }

    void removed(Leftover leftover) {
        send(List.of(), List.of(key(leftover)), false);
    }

    private Folders.Claim item(Declared object, boolean applied) {
        return claim(object, applied ? Optional.of(object.digest()) : Optional.empty(), false);
    }

    private Folders.Claim claim(Declared object, Optional<String> digest, boolean created) {
        Map<String, String> notes = new TreeMap<>(digest.isPresent() ? cluster.notes(object.key()) : Map.of());
        notes.remove(OwnVolumes.NOTE);
        return new Folders.Claim(
                object.type().word(), object.id(), object.file().name(), digest, created, notes);
    }

    private static Folders.Key key(Leftover leftover) {
        return new Folders.Key(leftover.item().kind(), leftover.item().id());
    }

    private void send(List<Folders.Claim> items, List<Folders.Key> dropped, boolean dryRun) {
        client.folders()
                .record(
                        source.path(),
                        source.name(),
                        new Folders.FolderChange(
                                build.commit(),
                                build.buildUrl(),
                                repository,
                                preview.map(PreviewTerms::sent),
                                items,
                                dropped,
                                takeOver,
                                unfinished),
                        dryRun);
    }
}
