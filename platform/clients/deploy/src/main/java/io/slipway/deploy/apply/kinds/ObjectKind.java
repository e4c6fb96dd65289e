package io.slipway.deploy.apply.kinds;

import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.translation.Member;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One kind of object. Most kinds bring both the cluster's object and its description into the form of the files, so
 * that comparing and exporting need nothing else. Not thread-safe.
 */
public abstract class ObjectKind {
    final Cluster cluster;
    final SlipwayClient client;
    final ObjectType type;
    private final Supplier<Map<String, Json>> all;

    ObjectKind(ObjectType type, Cluster cluster) {
        this.type = type;
        this.all = cluster.reads.of(this::read);
        this.cluster = cluster;
        this.client = cluster.client;
    }

    /** All kinds, in the order in which they are applied unless an object needs another. */
    public static List<ObjectKind> of(Cluster cluster) {
        return List.of(
                new SecretKind(cluster),
                new AccountKind(cluster),
                new TeamKind(cluster),
                new QuotaKind(cluster),
                new PolicyKind(cluster),
                new TrustKind(cluster),
                new VolumeKind(cluster),
                new ReceiverKind(cluster),
                new BackupKind(cluster),
                new PackageKind(cluster),
                new TopicKind(cluster),
                new UserKind(cluster),
                new ConnectorKind(cluster),
                new JobKind(cluster),
                new WorkloadKind(cluster),
                new ComposeKind(cluster));
    }

    /** Whether objects of this type are its own. */
    public boolean has(ObjectType other) {
        return type == other;
    }

    /** The objects of the cluster by id, as files would describe them. */
    abstract Map<String, Json> read();

    /** The description in the form of {@link #read}. Throws a {@link DeployException} if it is wrong. */
    abstract Json wanted(Declared object, Json present);

    /** Creates or changes one object. */
    abstract void write(Step step);

    /** Removes one object, and with {@code wipe} its data. */
    public abstract void remove(String id, boolean wipe);

    /** The path whose developers it belongs to. */
    public String path(String id, Json json) {
        return Member.resolved("/", id);
    }

    /** Whether removing it always deletes data. */
    public boolean isData() {
        return false;
    }

    /** Tells the user which volumes removing it with its data would delete. */
    public void listData(String id) {}

    /** Whether it needs other objects of its kind, which must still be there when it is removed. */
    public boolean needsOthers(String id) {
        return false;
    }

    /** Names those that use an object which is to be removed, and what a wipe does in other services. */
    public void listUsers(String id, boolean wipe) {
        if (type.runs()) {
            cluster.guard().removing(id, wipe);
        }
    }

    /** Its apps, pods or job, by their paths, if {@link OwnVolumes} has to delete their data. */
    public List<String> volumeUsers(String id) {
        return List.of();
    }

    /** The ids of the objects that must be applied before it, if the folder has them. */
    public List<String> after(Declared object) {
        return object.json().get("after").texts();
    }

    /** Texts that may be the ids of objects that it uses, or lie below them. */
    public List<String> mentions(Declared object) {
        return List.of();
    }

    /** The apps and pods that it would run. */
    public List<Json> workloads(Step step) {
        return List.of();
    }

    /** Its objects for an exported folder. */
    public Map<String, Json> export() {
        return all();
    }

    final Map<String, Json> all() {
        return all.get();
    }

    /** Missing if there is no such object. */
    public Json present(String id) {
        return all().getOrDefault(id, Json.MISSING);
    }

    /** Compares. It adds the mistakes that it finds to {@code errors}, and returns no step for their objects. */
    public List<Step> plan(List<Declared> objects, List<String> errors) {
        List<Step> steps = new ArrayList<>();
        for (Declared object : objects) {
            try {
                steps.add(plan(object));
            } catch (DeployException e) {
                errors.add(String.valueOf(e.getMessage()));
            } catch (ClientException e) {
                if (isUnreadable(e)) {
                    steps.add(Step.unknown(object, guess(object), String.valueOf(e.getMessage())));
                } else if (e.status() / 100 == 4 && e.status() != 401) {
                    errors.add(object.placed(cluster.explained(e)));
                } else {
                    throw e;
                }
            }
        }
        return steps;
    }

    Step plan(Declared object) {
        Json present = present(object.id());
        return Step.between(object, present, wanted(object, present));
    }

    /** Whether a refusal leaves the rest of the plan usable. */
    boolean isUnreadable(ClientException refusal) {
        return refusal.status() == 403;
    }

    Step.Action guess(Declared object) {
        return cluster.isAsApplied(object) ? Step.Action.NONE : Step.Action.UPDATE;
    }

    /** Applies steps that were compared and do not need each other. {@code done} gets each that has succeeded. */
    public void apply(List<Step> steps, Consumer<Step> done) {
        for (Step step : steps) {
            write(step);
            done.accept(step);
        }
    }

    /** Whether a comparison right after a change is cheap, and must find no difference. */
    public boolean isChecked() {
        return true;
    }

    /** Called once after all objects are applied. */
    public void finish() {}

    /**
     * After a failure: a sentence for each change of this run that may be its cause, and that no rollback undoes.
     */
    public List<String> staying() {
        return List.of();
    }

    /** The fields of an object that have these names, and are set. */
    static Json only(Json json, String... names) {
        Map<String, Json> fields = new LinkedHashMap<>();
        Stream.of(names).filter(name -> isSet(json.get(name))).forEach(name -> fields.put(name, json.get(name)));
        return Json.object(fields);
    }

    /** Whether a value is more than nothing, null, or an empty text, list or object. */
    static boolean isSet(Json value) {
        boolean hollow = (value.isArray() || value.isObject())
                && value.items().isEmpty()
                && value.fields().isEmpty();
        return !value.isMissing() && !value.equals(Json.NULL) && !value.equals(Json.of("")) && !hollow;
    }

    /** A field, or the present value if the file leaves it out. */
    static Json orPresent(Declared object, Json present, String field) {
        Json given = object.json().get(field);
        return given.isMissing() || given.equals(Json.NULL) ? present.get(field) : given;
    }

    static Json unlessEmpty(String text) {
        return text.isEmpty() ? Json.MISSING : Json.of(text);
    }

    static Json sorted(Collection<String> texts) {
        return Json.texts(List.copyOf(new TreeSet<>(texts)));
    }

    /** All texts in a value, at any depth. */
    static Stream<String> texts(Json value) {
        return Stream.concat(
                value.text().stream(),
                Stream.concat(value.items().stream(), value.fields().values().stream())
                        .flatMap(ObjectKind::texts));
    }

    static Map<String, Json> byName(List<Json> rows, String field, UnaryOperator<Json> form) {
        Map<String, Json> all = new TreeMap<>();
        rows.forEach(row -> all.put(row.get(field).text(""), form.apply(row)));
        return all;
    }
}
