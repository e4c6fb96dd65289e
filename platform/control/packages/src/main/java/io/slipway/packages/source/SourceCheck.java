package io.slipway.packages.source;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.packages.options.SchemaTypes;
import io.slipway.packages.repository.TemplateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks one release of a package source, such as {@code packages/K/kafka/0}: everything that an installation would
 * find, and common mistakes.
 */
public final class SourceCheck {
    private final Path release;
    private final ObjectNode given;
    private final List<Finding> findings = new ArrayList<>();

    private SourceCheck(Path release, ObjectNode given) {
        this.release = release;
        this.given = given;
    }

    /**
     * Checks the release in a folder.
     *
     * @param given options to check it with, in addition to the defaults
     * @return errors and warnings in the order of the files; empty if there is none
     */
    public static List<Finding> run(Path release, ObjectNode given) {
        SourceCheck check = new SourceCheck(release, given);
        check.run();
        return List.copyOf(check.findings);
    }

    private void run() {
        Optional<JsonFile> main = JsonFile.read(release.resolve("package.json"), findings);
        Optional<JsonFile> config = JsonFile.read(release.resolve("config.json"), findings);
        Optional<JsonFile> resource = JsonFile.read(release.resolve("resource.json"), findings);
        main.ifPresent(this::folders);
        main.ifPresent(this::otherReleases);
        otherFiles();
        resource.ifPresent(file -> new ResourceCheck(release, file, findings).run());
        List<OptionSchema> options =
                config.map(file -> OptionSchema.of(file.json())).orElse(List.of());
        boolean schema = config.map(this::types).orElse(false);
        if (main.isPresent() && schema && resource.isPresent()) {
            definition(main.get(), config.get(), resource.get())
                    .ifPresent(definition -> template(definition, config.get(), resource.get(), options));
        }
    }

    /** Checks the names of the folders: {@code <LETTER>/<name>/<release>}. */
    private void folders(JsonFile main) {
        Path absolute = release.toAbsolutePath().normalize();
        String number = String.valueOf(absolute.getFileName());
        String name = main.json().path("name").asText();
        Path parent = absolute.getParent();
        String folder = parent == null ? "" : String.valueOf(parent.getFileName());
        if (!number.matches("0|[1-9][0-9]{0,17}")) {
            findings.add(Finding.error(
                    release,
                    0,
                    "the folder is called '" + number + "', expected the number of the release",
                    "call it 0, and that of the next release 1"));
        }
        if (!name.isEmpty() && !name.equals(folder)) {
            findings.add(Finding.error(
                    main.path(),
                    main.line("/name"),
                    "name is '" + name + "', but the folder is called '" + folder + "'",
                    "use the same name for both"));
            return;
        }
        Path grand = parent == null ? null : parent.getParent();
        String letter = grand == null ? "" : String.valueOf(grand.getFileName());
        String expected = name.isEmpty() ? "" : SourceNames.letter(name);
        if (letter.length() == 1 && !letter.equals(expected)) {
            findings.add(Finding.error(
                    release,
                    0,
                    "package '" + name + "' is in the folder '" + letter + "'",
                    "move it to the folder '" + expected + "': the first letter of the name, in upper case"));
        }
    }

    /** Of two releases with the same version, only the newer one can be installed. */
    private void otherReleases(JsonFile main) {
        String version = main.json().path("version").asText();
        Path parent = release.toAbsolutePath().normalize().getParent();
        if (parent == null || version.isEmpty()) {
            return;
        }
        try (Stream<Path> releases = Files.list(parent)) {
            for (Path other : releases.sorted().toList()) {
                if (!other.equals(release.toAbsolutePath().normalize())
                        && Files.exists(other.resolve("package.json"))
                        && JsonFile.read(other.resolve("package.json"), new ArrayList<>())
                                .filter(file ->
                                        file.json().path("version").asText().equals(version))
                                .isPresent()) {
                    findings.add(Finding.warning(
                            main.path(),
                            main.line("/version"),
                            "version '" + version + "' is also that of release " + other.getFileName()
                                    + ", so only the newer of the two can be installed",
                            "change the version with each release"));
                }
            }
        } catch (IOException e) {
            findings.add(Finding.error(release, 0, "the other releases cannot be read: " + e, "check permissions"));
        }
    }

    /** Files with other names are not read. */
    private void otherFiles() {
        try (Stream<Path> files = Files.list(release)) {
            files.filter(file -> !SourceNames.isPart(String.valueOf(file.getFileName())))
                    .sorted()
                    .forEach(file -> findings.add(Finding.warning(
                            file,
                            0,
                            "this file is not part of a package, so nothing reads it",
                            "remove it; tasks get their files from the addresses in resource.json")));
        } catch (IOException e) {
            findings.add(Finding.error(release, 0, "the folder cannot be read: " + e, "check its permissions"));
        }
    }

    /** Returns whether the schema can be used. */
    private boolean types(JsonFile config) {
        List<SchemaTypes.Unknown> types = SchemaTypes.unknown(config.json());
        types.forEach(type -> findings.add(Finding.error(
                config.path(),
                config.line("/properties/" + type.option().replace(".", "/properties/") + "/type"),
                type.toString(),
                "correct the type")));
        return types.isEmpty();
    }

    /** A template can ask whether an option has a value. */
    private void defaults(JsonFile config, List<OptionSchema> options, String template) {
        options.stream()
                .filter(option -> !option.hasDefault() && !option.required())
                .filter(option -> !template.contains("{{^" + option.name() + "}}"))
                .forEach(option -> findings.add(Finding.warning(
                        config.path(),
                        config.line(option.path()),
                        "option '" + option.name() + "' has no default, so the template gets no value for it",
                        "add a default, or add the option to 'required' if every user must set it")));
    }

    private Optional<PackageDefinition> definition(JsonFile main, JsonFile config, JsonFile resource) {
        if (!main.exists()) {
            findings.add(Finding.error(
                    release, 0, "there is no package.json", "create one with 'slipway package new NAME'"));
            return Optional.empty();
        }
        ObjectNode json = main.json().deepCopy().put("releaseVersion", 0);
        List<String> problems = PackageDefinition.problems(json);
        problems.forEach(problem -> findings.add(Finding.error(
                main.path(), main.line("/" + problem.split(" ", 2)[0]), problem, "correct or add the field")));
        if (!problems.isEmpty()) {
            return Optional.empty();
        }
        if (config.exists()) {
            json.set("config", config.json());
        }
        if (resource.exists()) {
            json.set("resource", resource.json());
        }
        Path template = release.resolve(SourceNames.TEMPLATE);
        try {
            if (Files.exists(template) && !Files.isRegularFile(template)) {
                findings.add(Finding.error(template, 0, "it is not a regular file", "replace it with a file"));
            } else if (Files.exists(template)) {
                json.set(
                        "marathon",
                        PackageDefinition.marathonField(TemplateFiles.inserted(Files.readAllBytes(template), release)));
            }
        } catch (IllegalArgumentException e) {
            findings.add(Finding.error(template, 0, String.valueOf(e.getMessage()), "correct the tag or the file"));
            return Optional.empty();
        } catch (IOException e) {
            findings.add(Finding.error(template, 0, "it cannot be read: " + e, "check its permissions"));
        }
        return Optional.of(new PackageDefinition(json));
    }

    private void template(
            PackageDefinition definition, JsonFile config, JsonFile resource, List<OptionSchema> options) {
        Path file = release.resolve(SourceNames.TEMPLATE);
        Optional<String> template = definition.template();
        if (template.isEmpty()) {
            if (resource.json().path("cli").isEmpty()) {
                findings.add(Finding.warning(
                        release,
                        0,
                        "there is neither " + SourceNames.TEMPLATE
                                + " nor a command-line tool, so an installation starts nothing",
                        "add " + SourceNames.TEMPLATE));
            }
            return;
        }
        defaults(config, options, template.get());
        findings.addAll(Variables.unknown(template.get(), file, config.json(), resource.json()));
        new TemplateCheck(definition, file, config, given, findings).run(options);
    }
}
