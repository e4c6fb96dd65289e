package io.slipway.deploy.compose;

import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.compose.cluster.ClusterFacts;
import io.slipway.compose.cluster.ClusterTarget;
import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Project;
import io.slipway.compose.group.ImageFacts;
import io.slipway.compose.group.Translation;
import io.slipway.definitions.file.Definition;
import io.slipway.deploy.Caller;
import io.slipway.runtime.text.SourceText;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Translates Compose files without building or storing anything. */
public final class ComposeImport {
    private ComposeImport() {}

    /**
     * The group. The caller is told what it needs, and what differs from the files.
     *
     * @param cluster asked after the files are read; empty for an installed one with edge
     * @param network whether such an assumed one has the container network
     */
    public static Json group(
            Caller caller,
            List<String> files,
            Map<String, String> variables,
            ComposeFiles options,
            Supplier<Optional<SlipwayClient>> cluster,
            boolean network) {
        Notes notes = new Notes();
        ComposeFiles.Found found = options.find(caller, files, variables);
        Project project = found.options().read(caller, found.texts(), variables, notes);
        ClusterFacts facts = cluster.get()
                .map(client -> options.facts(client, project))
                .orElseGet(() -> options.assumed(project, network));
        Set<String> needs = new LinkedHashSet<>();
        Translation translation = translate(project, facts, notes, needs);
        options.report(caller, notes);
        needs.forEach(need -> caller.note("The group needs " + need + "."));
        return translation.group();
    }

    /** The group that these files become on an installed cluster with edge. No cluster is asked. */
    public static Definition group(
            Caller caller, List<SourceText> texts, List<Path> envFiles, Map<String, String> variables, Notes notes) {
        ComposeFiles usual = new ComposeFiles(null, envFiles, List.of(), List.of(), false);
        Project project = usual.read(caller, texts, variables, notes);
        Translation translation = translate(project, usual.assumed(project, false), notes, new LinkedHashSet<>());
        return new Definition(
                translation.group(), path -> translation.place(path).toString(), path -> "");
    }

    /** @param needs gets the images and secrets that a deployment would create */
    private static Translation translate(Project project, ClusterFacts facts, Notes notes, Set<String> needs) {
        return ComposeFiles.translate(
                project,
                new ClusterTarget(
                        facts,
                        build -> {
                            String name = build.tags().stream()
                                    .findFirst()
                                    .orElse(facts.registry().orElse("localhost") + "/" + build.repository());
                            needs.add("the image " + name + " from the build in " + build.place());
                            return new ImageFacts(name, build.ports());
                        },
                        ImageFacts::byName,
                        (path, value) -> {
                            needs.add("the secret " + path);
                            return path;
                        }),
                notes);
    }
}
