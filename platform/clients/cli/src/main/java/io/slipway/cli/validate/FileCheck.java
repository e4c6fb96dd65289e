package io.slipway.cli.validate;

import io.slipway.cli.command.ClusterFileRules;
import io.slipway.cli.connection.Context;
import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Project;
import io.slipway.compose.file.Selection;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.Finding;
import io.slipway.definitions.file.ClusterCheck;
import io.slipway.definitions.file.Definition;
import io.slipway.definitions.file.Template;
import io.slipway.definitions.translation.Declarations;
import io.slipway.definitions.translation.Kind;
import io.slipway.deploy.apply.source.FolderReader;
import io.slipway.deploy.compose.ComposeFiles;
import io.slipway.deploy.compose.ComposeImport;
import io.slipway.runtime.text.SourceText;
import io.slipway.runtime.text.TextException;
import io.slipway.validation.DefinitionCheck;
import io.slipway.yaml.Yaml;
import io.slipway.yaml.YamlReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what a file is, and checks it as that.
 *
 * @param variables as {@code deploy} would get them
 * @param cluster empty to ask none
 */
record FileCheck(Context context, Map<String, String> variables, Optional<ClusterCheck> cluster) {
    /** The kind of a file that is none of Slipway's. */
    static final String OTHER = "other";

    private static final Set<String> OF_CLUSTERS =
            Set.of("masters", "master_list", "cluster-name", "public-agents", "ssh-user");
    private static final Set<String> OF_DEFINITIONS = Set.of("id", "Id", "ID", "cmd", "cpus", "mem", "instances");

    /** Builds set them. */
    private static final Set<String> OF_BUILDS = Set.of("GIT_COMMIT", "BUILD_URL", "ARTIFACT_SHA256");

    /** @param kind such as {@code app} or {@code compose}; {@code unreadable} if that is not known */
    record Result(String file, String kind, List<Finding> findings) {}

    /** @param named whether the user has named the file, instead of its folder */
    Result check(String file, boolean named) {
        List<Finding> findings = new ArrayList<>();
        String kind = "unreadable";
        try {
            SourceText text = Definition.text(context, file);
            if (ComposeFiles.isCompose(text)) {
                kind = "compose";
                findings.addAll(compose(text, named));
            } else {
                kind = check(text, named, findings);
            }
        } catch (TextException | DeployException e) {
            findings.add(Finding.parse(file, true, String.valueOf(e.getMessage())));
        }
        findings.sort(Comparator.comparing(Finding::file).thenComparingInt(Finding::line));
        return new Result(file, kind, findings.stream().distinct().toList());
    }

    private List<Finding> compose(SourceText text, boolean named) {
        Notes notes = Notes.collectingErrors();
        List<Finding> findings = new ArrayList<>();
        try {
            Definition group = group(text, named, notes);
            if (notes.errors().isEmpty()) {
                // The cluster is not asked, because a deployment creates the secrets of the file.
                findings.addAll(new DefinitionCheck(group).run(Optional.empty()));
            }
        } catch (DeployException e) {
            findings.add(Finding.parse(text.name(), true, String.valueOf(e.getMessage())));
        }
        notes.errors().forEach(error -> findings.add(Finding.parse(text.name(), true, error)));
        notes.lines().forEach(note -> findings.add(Finding.parse(text.name(), false, note)));
        return findings;
    }

    /** A file of a folder that {@code COMPOSE_FILE} names is checked with the others that it names. */
    private Definition group(SourceText text, boolean named, Notes notes) {
        Path path = Path.of(text.name());
        Path folder = path.resolveSibling("");
        Selection chosen = named ? null : ComposeFiles.select(context, folder, List.of(), variables);
        if (chosen == null || !chosen.files().contains(path) || chosen.files().equals(Project.filesIn(folder))) {
            return ComposeImport.group(context, withBase(text, named), List.of(), variables, notes);
        }
        List<SourceText> texts = chosen.files().stream()
                .map(file -> Definition.text(context, file.toString()))
                .toList();
        return ComposeImport.group(context, texts, chosen.envFiles(), variables, notes);
    }

    /** In a folder with compose.yaml, the other Compose files are taken to override it. */
    private List<SourceText> withBase(SourceText text, boolean named) {
        Path path = Path.of(text.name());
        Stream<SourceText> base = Project.filesIn(path.resolveSibling("")).stream()
                .limit(named && !text.name().contains(".override.") ? 0 : 1)
                .filter(main -> !main.equals(path))
                .map(main -> Definition.text(context, main.toString()));
        return Stream.concat(base, Stream.of(text)).toList();
    }

    private String check(SourceText text, boolean named, List<Finding> findings) {
        Optional<Yaml> yaml = Definition.isYaml(text) ? Optional.of(YamlReader.read(text)) : Optional.empty();
        boolean isObject =
                yaml.map(Yaml::isMap).orElseGet(() -> text.text().stripLeading().startsWith("{"));
        if (!named && !isObject) {
            return OTHER;
        }
        boolean isNamedCluster = Path.of(text.name()).endsWith("cluster.yaml");
        if (isNamedCluster && !isObject) {
            return cluster(text, findings);
        }
        List<Finding> warnings = new ArrayList<>();
        Definition definition = filled(text, yaml, warnings);
        Set<String> fields = definition.json().fields().keySet();
        if (!fields.contains("id") && (!Collections.disjoint(fields, OF_CLUSTERS) || isNamedCluster)) {
            return cluster(text, findings);
        }
        if (Declarations.areIn(fields)
                && (named || isOfFolder(Path.of(text.name()).toAbsolutePath()))) {
            FolderReader.mistakes(Path.of(text.name()), variables)
                    .forEach(error -> findings.add(Finding.parse(text.name(), true, error)));
            return "declarations";
        }
        if (!named && Collections.disjoint(fields, OF_DEFINITIONS)) {
            return OTHER;
        }
        findings.addAll(warnings);
        List<Finding> found;
        try {
            found = new DefinitionCheck(definition.withFilesBeside(text.name())).run(cluster);
        } catch (DeployException e) {
            findings.addAll(e.findings());
            found = new DefinitionCheck(definition)
                    .run(cluster).stream()
                            .filter(one -> one.code() != Finding.Code.REFUSED
                                    || !one.path().matches(".*/files\\([0-9]+\\)"))
                            .toList();
        }
        // A value is not known while its variable is not.
        List<String> open = Template.fill(text.text(), variables).missing();
        List<String> lines = takesVariables(text, definition) ? text.lines() : List.of();
        found.stream().filter(one -> !dependsOn(open, one, lines)).forEach(findings::add);
        return Kind.of(definition.json()).noun();
    }

    /** Other programs have files with fields such as 'secrets' too. */
    private static boolean isOfFolder(@Nullable Path path) {
        return path != null && (Files.exists(path.resolveSibling("folder.yaml")) || isOfFolder(path.getParent()));
    }

    private static String cluster(SourceText text, List<Finding> findings) {
        findings.addAll(ServiceLoader.load(ClusterFileRules.class)
                .findFirst()
                .orElseThrow()
                .check(text));
        return "cluster";
    }

    private static boolean dependsOn(List<String> variables, Finding finding, List<String> lines) {
        if (finding.line() < 1 || finding.line() > lines.size() || finding.code() == Finding.Code.UNKNOWN_FIELD) {
            return false;
        }
        // The rule for addresses does not quote its value.
        String value = finding.path().endsWith("/uri") ? lines.get(finding.line() - 1) : finding.message();
        return variables.stream().anyMatch(name -> value.contains("${" + name + "}"));
    }

    /** A job in the long form may be meant for {@code job add}, which replaces no variables. */
    private static boolean takesVariables(SourceText text, Definition definition) {
        return !definition.json().get("run").isObject()
                || isOfFolder(Path.of(text.name()).toAbsolutePath());
    }

    /** A variable without a value stays as it is written. */
    private Definition filled(SourceText text, Optional<Yaml> yaml, List<Finding> warnings) {
        Set<String> missing =
                new TreeSet<>(Template.fill(text.text(), variables).missing());
        Map<String, String> values = new HashMap<>(variables);
        missing.forEach(name -> values.put(name, OF_BUILDS.contains(name) ? "0".repeat(64) : "${" + name + "}"));
        Definition definition = yaml.isPresent()
                ? Definition.ofYaml(Template.fill(yaml.get(), values, missing))
                : Definition.of(
                        new SourceText(
                                text.name(), Template.fill(text.text(), values).text()),
                        repeat -> warnings.add(new Finding(text.name(), repeat.line(), false, repeat.inWords())));
        String content = takesVariables(text, definition) ? definition.json().toString() : "";
        missing.stream()
                .map(name -> "${" + name + "}")
                .filter(content::contains)
                .forEach(variable -> warnings.add(new Finding(
                        text.name(),
                        text.line(Math.max(0, text.text().indexOf(variable))),
                        false,
                        variable + " has no value; set it with --var or --var-file")));
        return definition;
    }
}
