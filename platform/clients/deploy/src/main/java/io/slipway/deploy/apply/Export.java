package io.slipway.deploy.apply;

import io.slipway.client.ClientException;
import io.slipway.client.Folders;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.file.Definition;
import io.slipway.definitions.file.Template;
import io.slipway.definitions.translation.Declarations;
import io.slipway.definitions.translation.Kind;
import io.slipway.definitions.translation.Member;
import io.slipway.deploy.Caller;
import io.slipway.deploy.ExportedFolder;
import io.slipway.deploy.apply.kinds.Cluster;
import io.slipway.deploy.apply.kinds.Defaults;
import io.slipway.deploy.apply.kinds.ObjectKind;
import io.slipway.deploy.apply.kinds.Sops;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import io.slipway.deploy.apply.source.Source;
import io.slipway.deploy.apply.source.SourceFile;
import io.slipway.deploy.release.Releaser;
import io.slipway.yaml.YamlWriter;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the files of an exported folder. Previews are left out.
 *
 * @param owners gets the other folders that have some of its objects
 */
public record Export(
        Caller caller,
        SlipwayClient client,
        Cluster cluster,
        Source source,
        List<Folders.Folder> folders,
        Set<Folders.Folder> owners) {
    private static final String VALUES = "secrets.enc.yaml";

    /** The secrets below a package that people set or know. The package makes the others. */
    private static final Pattern OF_PEOPLE = Pattern.compile("password|SERVICE_\\w+|(certificates|users)/.*");

    /** See {@link io.slipway.deploy.Deployer#export}. */
    public static ExportedFolder write(
            Releaser releaser, Path folder, String path, Optional<String> name, List<String> recipients) {
        requireEmpty(folder);
        String within = Member.resolved("/", path);
        List<Folders.Folder> folders = releaser.client().folders().list("/", false);
        List<String> names = folders.stream()
                .filter(one -> one.path().equals(within))
                .map(Folders.Folder::name)
                .toList();
        Source source = new Source(
                Json.object()
                        .with("name", name.orElse(names.size() == 1 ? names.get(0) : "main"))
                        .with("path", within),
                List.of(),
                Map.of());
        Cluster cluster = new Cluster(releaser, source, false);
        cluster.remember(folders);
        Export export = new Export(releaser.caller(), releaser.client(), cluster, source, folders, new HashSet<>());
        Map<String, String> files = export.files(recipients);
        try {
            for (Map.Entry<String, String> file : files.entrySet()) {
                Path target = folder.resolve(file.getKey());
                Files.createDirectories(target.toAbsolutePath().resolveSibling(""));
                Files.writeString(target, file.getValue());
            }
        } catch (IOException e) {
            throw new DeployException("cannot write to " + folder + ": " + e + ".");
        }
        cluster.warnings().forEach(text -> releaser.caller().warn(text + "."));
        return new ExportedFolder(
                source.name(), within, List.copyOf(files.keySet()), !export.owners.isEmpty(), cluster.warnings());
    }

    private static void requireEmpty(Path folder) {
        try (Stream<Path> inside = Files.exists(folder) ? Files.list(folder) : Stream.empty()) {
            if (inside.anyMatch(one -> !String.valueOf(one.getFileName()).startsWith("."))) {
                throw DeployException.invalid(folder + " is not empty, so nothing was written; name a new folder.");
            }
        } catch (IOException e) {
            throw DeployException.invalid("cannot use " + folder + " as a folder: " + e + ".");
        }
    }

    /** By their names. Secrets are encrypted for the recipients of age, if there are any. */
    Map<String, String> files(List<String> recipients) {
        Kinds kinds = new Kinds(ObjectKind.of(cluster));
        Map<String, String> files = new TreeMap<>();
        files.put("folder.yaml", yaml(Json.object().with("folder", source.head())));
        Set<String> packages = objects(kinds, ObjectType.PACKAGE).keySet();
        for (ObjectType section : ObjectType.sections()) {
            Map<String, Json> objects = objects(kinds, section);
            if (section == ObjectType.SECRET) {
                secrets(objects, packages, recipients).ifPresent(text -> files.put(VALUES, text));
            }
            if (!objects.isEmpty()) {
                Json all = objects.containsKey(ObjectType.SCHEDULE) && section == ObjectType.BACKUPS
                        ? Json.object(objects).get(ObjectType.SCHEDULE)
                        : Json.object(objects);
                files.put(
                        section.field() + ".yaml",
                        yaml(Defaults.shortened(Json.object().with(section.field(), all), Declarations.SHAPE)));
            }
        }
        definitions(ObjectType.APP, objects(kinds, ObjectType.APP))
                .forEach((id, app) -> files.put("apps" + id + ".yaml", yaml(app)));
        definitions(ObjectType.JOB, objects(kinds, ObjectType.JOB))
                .forEach((id, job) -> files.put("jobs/" + id + ".yaml", yaml(job)));
        warnOfShares();
        return files;
    }

    private Map<String, Json> objects(Kinds kinds, ObjectType type) {
        if (type == ObjectType.REPOSITORY
                || (!source.path().equals("/")
                        && List.of(ObjectType.ACCOUNT, ObjectType.QUOTA, ObjectType.BACKUPS)
                                .contains(type))) {
            return new TreeMap<>();
        }
        ObjectKind kind = kinds.of(type);
        Map<String, Json> all = new TreeMap<>();
        try {
            all.putAll(kind.export());
        } catch (ClientException e) {
            if (e.status() != 403) {
                throw e;
            }
            cluster.warn("no " + type.word() + " is exported: " + e.getMessage());
        }
        all.entrySet().removeIf(one -> !isExported(kind.path(one.getKey(), one.getValue())));
        for (Folders.Folder other : folders) {
            boolean same = other.name().equals(source.name()) && other.path().equals(source.path());
            if (!same
                    && other.objects().stream()
                            .anyMatch(item ->
                                    ObjectType.of(item).filter(kind::has).isPresent() && all.containsKey(item.id()))) {
                owners.add(other);
                cluster.warn("it has objects of the folder '" + other.name() + "' of " + other.path()
                        + "; on this cluster it needs --take-over");
            }
        }
        return all;
    }

    /** Each leaves out its defaults, if a comparison with the cluster shows that this changes nothing. */
    private Map<String, Json> definitions(ObjectType type, Map<String, Json> whole) {
        Map<String, Json> written = new TreeMap<>();
        List<Declared> shortened = new ArrayList<>();
        whole.forEach((id, json) -> {
            written.put(id, Defaults.asRequest(json, Kind.of(json).shape()));
            Json form = Defaults.shortened(json, Kind.of(json).shape());
            SourceFile file = new SourceFile(Path.of(id), id, new Definition(form, at -> id), Json.MISSING);
            shortened.add(new Declared(type, id, form, file, "/id"));
        });
        ObjectKind check =
                new Kinds(ObjectKind.of(cluster.with(new Source(source.head(), shortened, Map.of())))).of(type);
        check.plan(shortened, new ArrayList<>()).stream()
                .filter(step -> step.compared() && step.differences().isEmpty())
                .forEach(step -> written.put(step.object().id(), step.object().json()));
        return written;
    }

    private boolean isExported(String path) {
        return Source.isWithin(path, source.path())
                && folders.stream().noneMatch(one -> one.expires().isPresent() && Source.isWithin(path, one.path()));
    }

    /** Changes the descriptions, and returns the encrypted values. */
    private Optional<String> secrets(Map<String, Json> secrets, Set<String> packages, List<String> recipients) {
        Map<String, Json> values = new TreeMap<>();
        for (String path : List.copyOf(secrets.keySet())) {
            Optional<String> below = packages.stream()
                    .filter(id -> ("/" + path).startsWith(id + "/"))
                    .map(id -> path.substring(id.length()))
                    .findFirst();
            Json described = secrets.getOrDefault(path, Json.MISSING);
            boolean generated = below.filter(rest -> recipients.isEmpty()
                            ? !rest.startsWith("certificates/")
                            : !OF_PEOPLE.matcher(rest).matches())
                    .isPresent();
            if (generated && cluster.recorded(ObjectType.SECRET.key(path)).isEmpty()) {
                secrets.remove(path);
            } else if (!recipients.isEmpty() && described.get("tokenOf").isMissing()) {
                values.put("/" + path, Json.of(client.secrets().find(path).orElse("")));
                secrets.put(path, Json.object().with("sops", VALUES).with("key", "/" + path));
            } else if (described.get("existing").flag(false)) {
                cluster.warn(
                        "on another cluster, the secrets with 'existing' have to be created first; --age exports them");
            }
        }
        return values.isEmpty()
                ? Optional.empty()
                : Optional.of(new Sops(caller).encrypt(Json.object(values), recipients));
    }

    private void warnOfShares() {
        client.network().status().shares().stream()
                .map(share -> share.path())
                .filter(this::isExported)
                .distinct()
                .forEach(path -> cluster.warn(path + " is shared with other teams; unless it has 'shareWith',"
                        + " repeat 'slipway network share' on another cluster"));
    }

    static String yaml(Json json) {
        return YamlWriter.write(plain(json));
    }

    /** Text that looks like a variable is escaped, so that applying gives it back. */
    private static Object plain(Json json) {
        if (json.isObject()) {
            Map<String, Object> fields = new LinkedHashMap<>();
            json.fields().forEach((name, value) -> {
                if (!value.equals(Json.NULL)) {
                    fields.put(Template.escape(name), plain(value));
                }
            });
            return fields;
        } else if (json.isArray()) {
            return json.items().stream().map(Export::plain).collect(Collectors.toCollection(ArrayList::new));
        }
        return json.text().<Object>map(Template::escape).or(json::flag).orElseGet(() -> {
            BigDecimal number = json.number().orElse(BigDecimal.ZERO).stripTrailingZeros();
            return number.scale() <= 0 ? number.toBigInteger() : number;
        });
    }
}
