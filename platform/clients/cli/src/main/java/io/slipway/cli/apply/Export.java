package io.slipway.cli.apply;

import io.slipway.cli.app.Definition;
import io.slipway.cli.apply.kinds.Cluster;
import io.slipway.cli.apply.kinds.Defaults;
import io.slipway.cli.apply.kinds.ObjectKind;
import io.slipway.cli.apply.kinds.Sops;
import io.slipway.cli.apply.source.Declared;
import io.slipway.cli.apply.source.Section;
import io.slipway.cli.apply.source.Source;
import io.slipway.cli.apply.source.SourceFile;
import io.slipway.cli.connection.Context;
import io.slipway.cli.definition.Declarations;
import io.slipway.cli.definition.Kind;
import io.slipway.cli.deploy.Template;
import io.slipway.client.ClientException;
import io.slipway.client.Folders;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.yaml.YamlWriter;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes the files of an exported folder. Previews are left out. */
record Export(Context context, SlipwayClient client, Cluster cluster, Source source, List<Folders.Folder> folders) {
    private static final String VALUES = "secrets.enc.yaml";

    /** The secrets below a package that people set or know. The package makes the others. */
    private static final Pattern OF_PEOPLE = Pattern.compile("password|(certificates|users)/.*");

    /** By their names. Secrets are encrypted for the recipients of age, if there are any. */
    Map<String, String> files(List<String> recipients) {
        Kinds kinds = new Kinds(ObjectKind.of(cluster));
        Map<String, String> files = new TreeMap<>();
        files.put("folder.yaml", yaml(Json.object().with("folder", source.head())));
        Set<String> packages = objects(kinds, "package").keySet();
        for (Section section : Section.values()) {
            Map<String, Json> objects = objects(kinds, section.kind());
            if (section == Section.SECRETS) {
                secrets(objects, packages, recipients).ifPresent(text -> files.put(VALUES, text));
            }
            if (!objects.isEmpty()) {
                Json all = objects.containsKey(Section.SCHEDULE) && section == Section.BACKUPS
                        ? Json.object(objects).get(Section.SCHEDULE)
                        : Json.object(objects);
                files.put(
                        section.field() + ".yaml",
                        yaml(Defaults.shortened(Json.object().with(section.field(), all), Declarations.SHAPE)));
            }
        }
        definitions("app", objects(kinds, "app")).forEach((id, app) -> files.put("apps" + id + ".yaml", yaml(app)));
        definitions("job", objects(kinds, "job")).forEach((id, job) -> files.put("jobs/" + id + ".yaml", yaml(job)));
        warnOfShares();
        return files;
    }

    private Map<String, Json> objects(Kinds kinds, String name) {
        if (!source.path().equals("/") && name.matches("account|quota|backups")) {
            return new TreeMap<>();
        }
        ObjectKind kind = kinds.find(name).orElseThrow();
        Map<String, Json> all = new TreeMap<>();
        try {
            all.putAll(kind.export());
        } catch (ClientException e) {
            if (e.status() != 403) {
                throw e;
            }
            cluster.warn("no " + name + " is exported: " + e.getMessage());
        }
        all.entrySet().removeIf(one -> !isExported(kind.path(one.getKey(), one.getValue())));
        for (Folders.Folder other : folders) {
            boolean same = other.name().equals(source.name()) && other.path().equals(source.path());
            if (!same
                    && other.objects().stream().anyMatch(item -> kind.has(item.kind()) && all.containsKey(item.id()))) {
                cluster.warn("it has objects of the folder '" + other.name() + "' of " + other.path()
                        + "; on this cluster it needs --take-over");
            }
        }
        return all;
    }

    /** Each leaves out its defaults, if a comparison with the cluster shows that this changes nothing. */
    private Map<String, Json> definitions(String kind, Map<String, Json> whole) {
        Map<String, Json> written = new TreeMap<>();
        List<Declared> shortened = new ArrayList<>();
        whole.forEach((id, json) -> {
            written.put(id, Defaults.asRequest(json, Kind.of(json).shape()));
            Json form = Defaults.shortened(json, Kind.of(json).shape());
            SourceFile file = new SourceFile(Path.of(id), id, new Definition(form, at -> id), Json.MISSING);
            shortened.add(new Declared(kind, id, form, file, "/id"));
        });
        ObjectKind check = new Kinds(ObjectKind.of(cluster.with(new Source(source.head(), shortened, Map.of()))))
                .find(kind)
                .orElseThrow();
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
            if (generated && cluster.recorded("secret " + path).isEmpty()) {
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
                : Optional.of(new Sops(context).encrypt(Json.object(values), recipients));
    }

    private void warnOfShares() {
        try {
            client.network().status().get("shares").items().stream()
                    .map(share -> share.get("path").text(""))
                    .filter(this::isExported)
                    .distinct()
                    .forEach(path -> cluster.warn(path + " is shared with other teams; unless it has 'shareWith',"
                            + " repeat 'slipway network share' on another cluster"));
        } catch (ClientException e) {
            if (e.status() / 100 != 4) { // masters of 0.2.0 have no shares
                throw e;
            }
        }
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
