package io.slipway.deploy.compose;

import io.slipway.client.SlipwayClient;
import io.slipway.compose.cluster.ClusterFacts;
import io.slipway.compose.cluster.ClusterTarget;
import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Project;
import io.slipway.compose.file.Selection;
import io.slipway.compose.group.Ids;
import io.slipway.compose.group.Translation;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.file.Definition;
import io.slipway.deploy.Caller;
import io.slipway.deploy.watch.OwnPaths;
import io.slipway.runtime.text.SourceText;
import io.slipway.runtime.text.TextException;
import java.io.File;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How Compose files are read and translated.
 *
 * @param group null for the name of the project
 * @param strict whether warnings are errors
 */
public record ComposeFiles(
        @Nullable String group, List<Path> envFiles, List<String> profiles, List<String> hosts, boolean strict) {
    /** Whether the user has chosen anything that is only for Compose. */
    public boolean isUsed() {
        return group != null || !envFiles.isEmpty() || !profiles.isEmpty() || !hosts.isEmpty();
    }

    /**
     * Files that were read.
     *
     * @param options with the files of variables that belong to them
     */
    public record Found(List<SourceText> texts, ComposeFiles options) {}

    /** Reads files. A folder stands for the files that Compose would read there. */
    public Found find(Caller caller, List<String> files, Map<String, String> variables) {
        List<SourceText> texts = new ArrayList<>();
        List<Path> ofVariables = envFiles;
        for (String file : files) {
            if (!new File(file).isDirectory()) {
                texts.add(Definition.text(caller, file));
                continue;
            }
            Selection found = select(caller, Path.of(file), envFiles, variables);
            if (found.files().isEmpty()) {
                throw DeployException.invalid("'" + file + "' is a folder without compose.yaml; name a file.");
            }
            ofVariables = texts.isEmpty() ? found.envFiles() : ofVariables;
            found.files()
                    .forEach(path ->
                            texts.add(Definition.text(caller, path.normalize().toString())));
        }
        return new Found(texts, new ComposeFiles(group, ofVariables, profiles, hosts, strict));
    }

    /** What Compose would read in a folder. */
    public static Selection select(Caller caller, Path folder, List<Path> envFiles, Map<String, String> variables) {
        return checked(() -> Selection.in(folder, envFiles, environment(caller, variables)));
    }

    private static Map<String, String> environment(Caller caller, Map<String, String> variables) {
        Map<String, String> environment = new HashMap<>(caller.environment());
        environment.putAll(variables);
        return environment;
    }

    /** Whether it is a Compose file. */
    public static boolean isCompose(SourceText text) {
        return Definition.isYaml(text) && Definition.isCompose(checked(() -> Project.parse(text)));
    }

    /** Makes errors in files usage errors. */
    static <T> T checked(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (TextException e) {
            throw DeployException.invalid(e.getMessage() + ".");
        } catch (UncheckedIOException e) {
            throw DeployException.invalid("cannot read a file of the project: " + e.getCause() + ".");
        }
    }

    Project read(Caller caller, List<SourceText> files, Map<String, String> variables, Notes notes) {
        Path first = Path.of(files.get(0).name());
        Path folder = Objects.requireNonNullElse(first.getParent(), Path.of(""));
        Project project = checked(() -> Project.read(
                new Project.Sources(files, folder, envFiles, environment(caller, variables), profiles), notes));
        List<Path> usual = Project.filesIn(folder);
        String named = project.variables().get("COMPOSE_FILE");
        if (files.size() == 1 && named != null && !Path.of(named).endsWith(String.valueOf(first.getFileName()))) {
            caller.note("COMPOSE_FILE is not followed, as with 'docker compose -f'; name the folder to follow it.");
        } else if (files.size() == 1
                && named == null
                && usual.size() == 2
                && usual.get(0).equals(first)) {
            caller.note(usual.get(1) + " is not read, as with 'docker compose -f'; name the folder to read both.");
        }
        return project;
    }

    /** What the project finds in a cluster. */
    ClusterFacts facts(SlipwayClient client, Project project) {
        List<String> ownPaths = OwnPaths.of(client);
        return ClusterFacts.of(client, group(project, ownPaths), !ownPaths.isEmpty(), hosts);
    }

    /** What it would find in an installed cluster with edge. */
    ClusterFacts assumed(Project project, boolean allPorts) {
        return ClusterFacts.assumed(group(project, List.of()), hosts, allPorts);
    }

    static Translation translate(Project project, ClusterTarget target, Notes notes) {
        return checked(() -> Translation.of(project, target, notes));
    }

    /** @param ownPaths the paths that the user is limited to */
    private String group(Project project, List<String> ownPaths) {
        String id = "/" + (group == null ? Ids.of(project.name()) : group.replaceAll("^/|/$", ""));
        if (group == null && id.equals("/")) {
            throw DeployException.invalid("the project's name has no ASCII letter or digit; give a --group.");
        }
        if (!id.matches("(/[a-z0-9]([a-z0-9.-]*[a-z0-9])?)+")) {
            throw DeployException.invalid(
                    "'" + id + "' is not a path for the group; give one such as --group /shop/store.");
        }
        if (group != null || ownPaths.isEmpty() || ownPaths.contains(id)) {
            return id;
        }
        if (ownPaths.size() > 1) {
            throw DeployException.invalid("you are a developer of " + String.join(" and ", ownPaths)
                    + "; choose a group, such as --group " + ownPaths.get(0) + id + ".");
        }
        return ownPaths.get(0) + id;
    }

    boolean namesGroup() {
        return group != null;
    }

    void report(Caller caller, Notes notes) {
        notes.summary().forEach(line -> caller.warn(line + "."));
        refuseIfStrict(!notes.lines().isEmpty());
    }

    void refuseIfStrict(boolean warned) {
        if (strict && warned) {
            throw DeployException.invalid("--strict allows no warnings; nothing was deployed.");
        }
    }
}
