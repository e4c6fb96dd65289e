package io.slipway.cli.compose;

import io.slipway.cli.app.Definition;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Project;
import io.slipway.compose.group.Ids;
import io.slipway.runtime.text.SourceText;
import io.slipway.runtime.text.TextException;
import java.io.File;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say how Compose files are read and translated. */
public final class ComposeOptions {
    @Option(
            names = "--group",
            paramLabel = "PATH",
            description =
                    "Compose: the group. Default: the project's name, below your path if you are a developer of one.")
    private @Nullable String group;

    @Option(names = "--env-file", paramLabel = "FILE", description = "Compose: read this instead of .env. Repeatable.")
    private List<Path> envFiles = List.of();

    @Option(names = "--profile", paramLabel = "NAME", description = "Compose: also run this profile. Repeatable.")
    private List<String> profiles = List.of();

    @Option(
            names = "--host",
            paramLabel = "NAME",
            description = "Compose: host name at edge for the published port 80, or the only one for HTTP. Repeatable.")
    private List<String> hosts = List.of();

    @Option(
            names = "--strict",
            description = "Fail if anything would differ from what the file says, such as an unknown field.")
    private boolean strict;

    /** Options that come from a file. */
    public static ComposeOptions of(String group, List<Path> envFiles, List<String> profiles, List<String> hosts) {
        ComposeOptions options = new ComposeOptions();
        options.group = group;
        options.envFiles = envFiles;
        options.profiles = profiles;
        options.hosts = hosts;
        return options;
    }

    /** Whether the user wants warnings to be errors. That is for all kinds of files. */
    public boolean isStrict() {
        return strict;
    }

    /** Whether the user has given one that is only for Compose. */
    public boolean isUsed() {
        return group != null || !envFiles.isEmpty() || !profiles.isEmpty() || !hosts.isEmpty();
    }

    /** Reads files. A folder stands for the files that Compose would read there. */
    public static List<SourceText> texts(Context context, List<String> files) {
        return files.stream()
                .flatMap(file -> {
                    if (!new File(file).isDirectory()) {
                        return Stream.of(file);
                    }
                    List<Path> found = Project.filesIn(Path.of(file));
                    if (found.isEmpty()) {
                        throw CommandException.usage("'" + file + "' is a folder without compose.yaml; name a file.");
                    }
                    return found.stream().map(path -> path.normalize().toString());
                })
                .map(file -> Definition.text(context, file))
                .toList();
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
            throw CommandException.usage(e.getMessage() + ".");
        } catch (UncheckedIOException e) {
            throw CommandException.usage("cannot read a file of the project: " + e.getCause() + ".");
        }
    }

    Project read(Context context, List<SourceText> files, Map<String, String> variables, Notes notes) {
        Path first = Path.of(files.get(0).name());
        Path folder = Objects.requireNonNullElse(first.getParent(), Path.of(""));
        List<Path> usual = Project.filesIn(folder);
        if (files.size() == 1 && usual.size() == 2 && usual.get(0).equals(first)) {
            context.terminal()
                    .note(usual.get(1) + " is not read, as with 'docker compose -f'; name the folder to read both.");
        }
        Map<String, String> environment = new HashMap<>(context.environment());
        environment.putAll(variables);
        return checked(() -> Project.read(new Project.Sources(files, folder, envFiles, environment, profiles), notes));
    }

    /** @param ownPaths the paths that the user is limited to */
    String group(Project project, List<String> ownPaths) {
        String id = "/" + (group == null ? Ids.of(project.name()) : group.replaceAll("^/|/$", ""));
        if (group == null && id.equals("/")) {
            throw CommandException.usage("the project's name has no ASCII letter or digit; give a --group.");
        }
        if (!id.matches("(/[a-z0-9]([a-z0-9.-]*[a-z0-9])?)+")) {
            throw CommandException.usage(
                    "'" + id + "' is not a path for the group; give one such as --group /shop/store.");
        }
        if (group != null || ownPaths.isEmpty() || ownPaths.contains(id)) {
            return id;
        }
        if (ownPaths.size() > 1) {
            throw CommandException.usage("you are a developer of " + String.join(" and ", ownPaths)
                    + "; choose a group, such as --group " + ownPaths.get(0) + id + ".");
        }
        return ownPaths.get(0) + id;
    }

    boolean namesGroup() {
        return group != null;
    }

    List<String> hosts() {
        return hosts;
    }

    void report(Context context, Notes notes) {
        notes.summary().forEach(line -> context.terminal().note("slipway: warning: " + line + "."));
        if (strict && !notes.lines().isEmpty()) {
            throw CommandException.usage("--strict allows no warnings; nothing was deployed.");
        }
    }
}
