package io.slipway.deploy.apply.source;

import io.slipway.client.App;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.client.json.JsonValues;
import io.slipway.compose.file.Selection;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.file.Definition;
import io.slipway.definitions.file.ReleaseField;
import io.slipway.definitions.file.Template;
import io.slipway.definitions.translation.Declarations;
import io.slipway.definitions.translation.Fault;
import io.slipway.definitions.translation.Kind;
import io.slipway.definitions.translation.TranslatedDefinition;
import io.slipway.deploy.release.Releaser;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.text.SourceText;
import io.slipway.runtime.text.TextException;
import io.slipway.runtime.text.TextReader;
import io.slipway.runtime.text.WrittenId;
import io.slipway.yaml.Yaml;
import io.slipway.yaml.YamlJson;
import io.slipway.yaml.YamlReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads one file of a folder, and collects its mistakes. Used once. */
final class OneFile {
    private static final Pattern VARIABLE = Pattern.compile("(?<!\\$)\\$\\{([A-Za-z_][\\w.-]*)}");

    final Path path;
    final String name;
    final List<Declared> objects = new ArrayList<>();
    final List<String> errors = new ArrayList<>();

    final List<String> misspelt = new ArrayList<>();
    final Set<String> missing = new TreeSet<>();

    /** The files and folders that it names. They are no definitions. */
    final List<Path> named = new ArrayList<>();

    /** The variables in its text, in its ids, and in the name and path of the folder. */
    final Set<String> used = new HashSet<>();

    final Set<String> inIds = new TreeSet<>();
    final Set<String> inHead = new HashSet<>();

    /** The field {@code folder}; may be missing. */
    Json head = Json.MISSING;

    private final Map<String, String> values;

    OneFile(Path path, String name, Map<String, String> values) {
        this.path = path;
        this.name = name;
        this.values = values;
    }

    OneFile read() {
        try {
            SourceText text = new TextReader().read(path);
            used.addAll(variables(text.text()));
            Optional<Definition> file = Definition.isYaml(text) ? yaml(text) : json(text);
            if (file.isPresent() && file.get().json().get("id").isMissing()) {
                declarations(file.get());
            } else {
                file.ifPresent(this::definition);
            }
            if (!missing.isEmpty()) {
                errors.retainAll(misspelt); // the others may only follow from this one
                errors.add(path + ": variables without a value: " + String.join(", ", missing)
                        + "; set them with --var NAME=VALUE, or write $${NAME} to keep the text");
            }
        } catch (TextException | DeployException | JsonException e) {
            errors.add(String.valueOf(e.getMessage()));
        }
        return this;
    }

    private Optional<Definition> yaml(SourceText text) {
        Yaml raw = YamlReader.read(text);
        if (!isOurs(raw.isMap() ? raw.fields().keySet() : Set.of())) {
            return Optional.empty();
        }
        Yaml filled = raw;
        if (text.text().contains("${")) {
            noteIds(JsonValues.of(YamlJson.value(raw, Set.of())));
            Template.fill(raw, values, missing);
            filled = Template.fill(raw, keeping(missing), new HashSet<>());
        }
        Yaml whole = filled;
        return Optional.of(
                raw.fields().containsKey("id")
                        ? Definition.ofYaml(whole)
                        : new Definition(Declarations.read(whole), at -> place(whole, at)));
    }

    /** Ids have slashes, so a path is followed by the longest name that fits. */
    private static String place(Yaml value, String at) {
        return (value.isMap() ? value.fields().keySet() : Set.<String>of())
                .stream()
                        .filter(name -> TranslatedDefinition.isWithin(at, "/" + name))
                        .max(Comparator.comparingInt(String::length))
                        .map(name -> place(value.get(name), at.substring(name.length() + 1)))
                        .orElse(value.place().toString());
    }

    private Optional<Definition> json(SourceText text) {
        Json raw = Definition.of(
                        new SourceText(
                                text.name(),
                                Template.fill(text.text(), keeping(used)).text()),
                        any -> {})
                .json();
        if (!isOurs(raw.fields().keySet())) {
            return Optional.empty();
        }
        noteIds(raw);
        missing.addAll(Template.fill(text.text(), values).missing());
        return Optional.of(Definition.of(
                new SourceText(
                        text.name(),
                        Template.fill(text.text(), keeping(missing)).text()),
                repeat -> errors.add(text.name() + ": " + repeat.asError())));
    }

    /** The values, with which these variables stay as they are written. */
    private Map<String, String> keeping(Set<String> variables) {
        Map<String, String> all = new HashMap<>(values);
        variables.forEach(variable -> all.put(variable, "${" + variable + "}"));
        return all;
    }

    /** A file that is passed over in silence would make its objects look removed. */
    private boolean isOurs(Set<String> fields) {
        if (fields.contains("sops")) {
            return false;
        }
        if (!fields.contains("id") && !Declarations.areIn(fields)) {
            throw DeployException.invalid(path + ": "
                    + (fields.contains("services")
                            ? "this Compose file is not among 'compose' of the folder; add it there"
                            : "expected a definition with 'id', or fields such as 'secrets'; correct it")
                    + ", or add it to 'ignore' of the folder");
        }
        return true;
    }

    private void noteIds(Json raw) {
        if (Declarations.areIn(raw.fields().keySet())) {
            inHead.addAll(variables(raw.at("folder", "name") + " " + raw.at("folder", "path")));
            ObjectType.sections().stream()
                    .flatMap(section -> raw.get(section.field()).fields().keySet().stream())
                    .forEach(id -> inIds.addAll(variables(id)));
        } else {
            inIds.addAll(variables(raw.get("id").text("")));
            Stream.of("apps", "pods", "groups")
                    .forEach(list -> raw.get(list).items().forEach(this::noteIds));
        }
    }

    private static List<String> variables(String text) {
        return VARIABLE.matcher(text).results().map(found -> found.group(1)).toList();
    }

    private void declarations(Definition written) {
        Declarations checked = Declarations.of(written.json());
        checked.faults().forEach(fault -> add(written, fault));
        head = checked.json().get("folder");
        SourceFile file = new SourceFile(path, name, written, Json.MISSING);
        for (ObjectType section : ObjectType.sections()) {
            Json all = checked.json().get(section.field());
            Map<String, Json> byId =
                    section == ObjectType.BACKUPS && all.isObject() ? Map.of(ObjectType.SCHEDULE, all) : all.fields();
            byId.forEach((id, json) -> {
                Declared one = new Declared(section, section.id(id), json, file, "/" + section.field() + "/" + id);
                add(withContent(one), id);
            });
        }
    }

    /** Adds a hash of the files that it names, so that its digest changes with them. */
    private Declared withContent(Declared one) {
        List<Path> inputs = new ArrayList<>();
        one.json().get("files").texts().forEach(given -> inputs.addAll(project(one.beside(given))));
        named.addAll(inputs);
        Stream.concat(one.json().get("sops").text().stream(), one.json().get("envFiles").texts().stream())
                .map(one::beside)
                .forEach(inputs::add);
        if (inputs.isEmpty()) {
            return one;
        }
        StringBuilder all = new StringBuilder();
        for (Path input : inputs) {
            try (Stream<Path> files = Files.walk(input, 1)) { // deeper folders may hold the data of mounts
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    all.append(content(file));
                }
            } catch (IOException | UncheckedIOException e) {
                errors.add(
                        one.placed(Files.exists(input) ? "cannot read " + input + ": " + e : "there is no " + input));
            }
        }
        return new Declared(
                one.type(),
                one.id(),
                one.json().with("content", Declared.digest(all.toString())),
                one.file(),
                one.at());
    }

    /** With the values of the variables that a Compose file may have. */
    private String content(Path file) throws IOException {
        String text =
                file.toString().matches("(?is).*\\.ya?ml") ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        List<String> found = values.keySet().stream()
                .filter(variable -> text.contains("$" + variable) || text.contains("${" + variable))
                .sorted()
                .toList();
        used.addAll(found);
        return Sha256.of(file) + found.stream().map(values::get).toList();
    }

    /** A Compose project in a folder of its own has all files there. */
    private List<Path> project(Path given) {
        Path folder = Files.isDirectory(given) ? given : given.resolveSibling("");
        if (Files.exists(given)
                && !path.toAbsolutePath()
                        .normalize()
                        .startsWith(folder.toAbsolutePath().normalize())) {
            return List.of(folder);
        }
        return Files.isDirectory(given) ? Selection.in(given, List.of(), values).files() : List.of(given);
    }

    private void definition(Definition written) {
        noteFiles(written.json());
        Definition whole = written.withFilesBeside(path.toString());
        TranslatedDefinition translated = TranslatedDefinition.of(whole.json(), Kind.of(whole.json()));
        Definition definition = whole.as(translated);
        translated.faults().forEach(fault -> add(definition, fault));
        if (!errors.isEmpty()) {
            return;
        }
        SourceFile file = new SourceFile(path, name, definition, translated.release());
        if (translated.kind() == Kind.JOB) {
            String id = translated.json().get("id").text("");
            add(new Declared(ObjectType.JOB, id, translated.json(), file, "/id"), id.replace('.', '/'));
            return;
        }
        try {
            ReleaseField.of(translated.release());
            List<Json> jobs = Releaser.jobs(translated.json());
            for (Json member : Releaser.members(translated.json())) {
                Json json = member.with("releaseJobs", jobs.isEmpty() ? Json.MISSING : Json.array(jobs));
                objects.add(new Declared(
                        new App(member).isPod() ? ObjectType.POD : ObjectType.APP,
                        member.get("id").text(""),
                        json,
                        file,
                        "/id"));
            }
        } catch (DeployException e) {
            errors.add(path + ": " + e.getMessage());
        }
    }

    private void noteFiles(Json json) {
        json.items().forEach(this::noteFiles);
        json.fields().values().forEach(this::noteFiles);
        for (Json file : json.get("files").items()) {
            Stream.of("from", "templateFrom")
                    .flatMap(field -> file.get(field).text().stream())
                    .forEach(other -> named.add(path.resolveSibling(other)));
        }
    }

    private void add(Definition file, Fault fault) {
        String error = file.finding(fault).placed();
        errors.add(error);
        if (fault.isUnknown()) {
            misspelt.add(error);
        }
    }

    /** An empty variable at the end of an id must not turn it into that of its group. */
    private void add(Declared one, String writtenId) {
        WrittenId.emptyPart(writtenId).ifPresent(why -> errors.add(one.placed(why)));
        objects.add(one);
    }
}
