package io.slipway.compose.file;

import io.slipway.runtime.text.SourceText;
import io.slipway.runtime.text.TextReader;
import io.slipway.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Follows the references between the files of a project.
 *
 * @param depth how many {@code include}s lead here
 */
record ProjectReader(LongSyntax syntax, Map<String, String> variables, Notes notes, int depth) {
    private static final int DEPTH_MAX = 30;
    private static final List<String> SECTIONS = List.of("services", "volumes", "networks", "secrets", "configs");

    static Project read(Project.Sources sources, Notes notes) {
        Path folder = sources.folder().toAbsolutePath().normalize();
        Map<String, String> variables = variables(folder, sources.envFiles(), sources.environment(), notes);
        return read(
                sources.files().stream().map(Project::parse).toList(), folder, variables, sources.profiles(), notes);
    }

    static Project read(
            List<Yaml> documents,
            Path folder,
            Map<String, String> variables,
            List<String> chosenProfiles,
            Notes notes) {
        String name = Objects.toString(folder.getFileName(), "");
        for (Yaml document : documents) {
            name = new Interpolation(variables, notes)
                    .apply(document.get("name"))
                    .text(name);
        }
        String chosen = variables.getOrDefault("COMPOSE_PROJECT_NAME", "");
        name = (chosen.isEmpty() ? name : chosen)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9_-]", "")
                .replaceFirst("^[_-]+", "");
        variables.put("COMPOSE_PROJECT_NAME", name);
        ProjectReader reader = new ProjectReader(new LongSyntax(folder, variables, notes), variables, notes, 0);
        Yaml model = reader.merged(documents);
        notes.others(model, "version name " + String.join(" ", SECTIONS));
        List<String> profiles = chosenProfiles.isEmpty()
                ? List.of(variables.getOrDefault("COMPOSE_PROFILES", "").split(" *, *"))
                : chosenProfiles;
        Map<String, Yaml> active = new LinkedHashMap<>(model.get("services").fields());
        active.values()
                .removeIf(service -> !isActive(notes.attempt(service.get("profiles")::texts, List::of), profiles));
        if (active.isEmpty()) {
            throw model.get("services")
                    .wrong("there is no service to run; add one below 'services', or choose a --profile");
        }
        active.replaceAll((any, service) ->
                reader.withFiles(reader.withFiles(service, "env_file", "environment"), "label_file", "labels"));
        new Consistency(model, notes).check(active);
        Set<String> inactive = new HashSet<>(model.get("services").fields().keySet());
        inactive.removeAll(active.keySet());
        return new Project(
                name,
                folder,
                model.change("services", all -> all.withFields(active)),
                Map.copyOf(variables),
                Set.copyOf(inactive));
    }

    private static boolean isActive(List<String> own, List<String> chosen) {
        return own.isEmpty() || chosen.contains("*") || !Collections.disjoint(own, chosen);
    }

    /** The files that variables come from, unless the user names others. */
    static List<Path> envFiles(Path folder, Map<String, String> outer) {
        String named = outer.getOrDefault("COMPOSE_ENV_FILES", "");
        if (!named.isEmpty()) {
            return Stream.of(named.split(",")).map(Path::of).toList();
        }
        return Stream.of(folder.resolve(".env"))
                .filter(Files::isRegularFile)
                .filter(any ->
                        !outer.getOrDefault("COMPOSE_DISABLE_ENV_FILE", "").matches("(?i)1|t|true"))
                .toList();
    }

    static Map<String, String> variables(Path folder, List<Path> files, Map<String, String> outer, Notes notes) {
        Map<String, String> variables = new HashMap<>(outer);
        for (Path file : files.isEmpty() ? envFiles(folder, outer) : files) {
            EnvFile.read(new TextReader().read(file), variables, notes)
                    .forEach((name, value) -> variables.put(name, outer.getOrDefault(name, value.text())));
        }
        return variables;
    }

    private Yaml merged(List<Yaml> documents) {
        Yaml model = Yaml.nothing(documents.get(0).place());
        for (Yaml written : documents) {
            Yaml document = syntax.document(new Interpolation(variables, notes).apply(written));
            for (Yaml include : document.get("include").items()) {
                model = Merge.of(model, included(LongSyntax.mapping(include, "path")));
            }
            model = Merge.of(
                    model,
                    document.without("include")
                            .change(
                                    "services",
                                    all -> all.mapFields((name, service) -> notes.attempt(
                                            () -> extended(service, all, 0),
                                            () -> notes.incomplete(service.without("extends"))))));
        }
        return model.change(
                "services",
                all -> all.mapFields((name, service) -> service.change(
                        "build",
                        build -> build.has("context")
                                ? build
                                : build.with("context", syntax.folder().toString()))));
    }

    private Yaml included(Yaml include) {
        List<Yaml> paths =
                LongSyntax.list(include.get("path")).mapItems(syntax::path).items();
        if (depth > DEPTH_MAX || paths.isEmpty()) {
            throw include.wrong(paths.isEmpty() ? "'include' needs a 'path'" : "these files include each other");
        }
        notes.others(include, "path project_directory env_file");
        Path folder = include.has("project_directory")
                ? Path.of(syntax.path(include.get("project_directory")).text())
                : parent(paths.get(0));
        List<Path> envFiles = LongSyntax.list(include.get("env_file")).mapItems(syntax::path).texts().stream()
                .map(Path::of)
                .toList();
        Map<String, String> outer = new HashMap<>(variables);
        outer.remove("COMPOSE_ENV_FILES"); // an included project has its own
        Map<String, String> own = variables(folder, envFiles, outer, notes);
        return new ProjectReader(new LongSyntax(folder, own, notes), own, notes, depth + 1)
                .merged(paths.stream().map(path -> Project.parse(text(path))).toList());
    }

    private Yaml extended(Yaml service, Yaml neighbours, int steps) {
        Yaml reference = service.get("extends");
        if (reference.isNull()) {
            return service;
        }
        if (steps > DEPTH_MAX) {
            throw reference.wrong("these services extend each other");
        }
        notes.others(reference, "service file");
        Yaml file = reference.get("file");
        Yaml candidates = file.isNull()
                ? neighbours
                : new LongSyntax(parent(file), variables, notes)
                        .document(new Interpolation(variables, notes).apply(Project.parse(text(file))))
                        .get("services");
        String name = reference.get("service").text();
        if (!candidates.has(name)) {
            throw reference.wrong("there is no service '" + name + "' to extend, only "
                    + candidates.fields().keySet());
        }
        return service.withFields(
                Merge.of(extended(candidates.get(name), candidates, steps + 1), service.without("extends"))
                        .fields());
    }

    /** Moves the lines of the files in one field into the mapping in another, whose own values win. */
    private Yaml withFiles(Yaml service, String files, String mapping) {
        Map<String, Yaml> values = new LinkedHashMap<>();
        for (Yaml file : service.get(files).items()) {
            notes.others(file, "path required format");
            boolean optional = file.has("required") && !Quantities.flag(file.get("required"));
            if (!optional || Files.exists(Path.of(file.get("path").text()))) {
                Map<String, String> known = new HashMap<>(variables);
                service.get(mapping).fields().forEach((name, value) -> known.putIfAbsent(name, value.text()));
                values.forEach((name, value) -> known.putIfAbsent(name, value.text()));
                notes.attempt(() -> {
                    SourceText text = text(file.get("path"));
                    values.putAll(
                            file.get("format").text().equals("raw")
                                    ? EnvFile.raw(text, known)
                                    : EnvFile.read(text, known, notes));
                });
            }
        }
        values.putAll(service.get(mapping).fields());
        return (values.isEmpty()
                        ? service
                        : service.with(mapping, service.get(mapping).withFields(values)))
                .without(files);
    }

    private static Path parent(Yaml file) {
        return Path.of(file.text()).resolve("..").normalize();
    }

    private static SourceText text(Yaml path) {
        if (!Files.exists(Path.of(path.text()))) {
            throw path.wrong("the file " + path.text() + " does not exist"
                    + Stream.of(".example", ".sample", ".template", ".dist")
                            .map(ending -> Path.of(path.text() + ending))
                            .filter(Files::isRegularFile)
                            .findFirst()
                            .map(sample -> "; copy " + sample.getFileName() + " to it, and fill it in")
                            .orElse("; create it, or correct the path"));
        }
        return new TextReader().read(Path.of(path.text()));
    }
}
