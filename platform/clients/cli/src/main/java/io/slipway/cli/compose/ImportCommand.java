package io.slipway.cli.compose;

import io.slipway.cli.app.Definition;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Project;
import io.slipway.compose.group.ImageFacts;
import io.slipway.compose.group.Translation;
import io.slipway.runtime.text.SourceText;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the group of a Compose application. */
@Command(
        name = "import",
        description = {
            "Prints the group that a Compose file stands for, as JSON.",
            "Nothing is built or changed. What would differ from the file is named on standard error."
        },
        footer = {
            "%nExamples:",
            "  slipway import compose.yaml > shop.json",
            "  slipway import compose.yaml compose.prod.yaml --group /shop/store --offline"
        })
public final class ImportCommand extends ApiCommand {
    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description = "Compose file, or its folder. Later files override earlier ones. Use - for standard input.")
    private List<String> files = List.of();

    @Option(names = "--var", paramLabel = "NAME=VALUE", description = "Variable. Repeatable.")
    private Map<String, String> variables = new LinkedHashMap<>();

    @Option(
            names = "--offline",
            description = "Do not ask a cluster, but assume an installed one with edge. Also done if none answers.")
    private boolean offline;

    @Option(names = "--container-network", description = "As --offline, for a cluster with the container network.")
    private boolean network;

    @Mixin
    private ComposeOptions options = new ComposeOptions();

    /** Made by the command tree. */
    ImportCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Notes notes = new Notes();
        Project project = options.read(context(), ComposeOptions.texts(context(), files), variables, notes);
        boolean asks = !offline && !network && client().listens();
        if (!asks && !offline && !network) {
            terminal().note("No cluster answers at " + url() + ", so this is for an installed one with edge.");
        }
        ClusterFacts facts =
                asks ? ClusterFacts.of(client(), project, options) : ClusterFacts.assumed(project, options, network);
        Set<String> needs = new LinkedHashSet<>();
        Translation translation = translate(project, facts, notes, needs);
        options.report(context(), notes);
        needs.forEach(need -> terminal().note("The group needs " + need + "."));
        terminal().json(translation.group());
    }

    /** The group that these files become on an installed cluster with edge. No cluster is asked. */
    public static Definition group(
            Context context, List<SourceText> texts, Map<String, String> variables, Notes notes) {
        ComposeOptions usual = new ComposeOptions();
        Project project = usual.read(context, texts, variables, notes);
        Translation translation =
                translate(project, ClusterFacts.assumed(project, usual, false), notes, new LinkedHashSet<>());
        return new Definition(
                translation.group(), path -> translation.place(path).toString(), path -> "");
    }

    /** @param needs gets the images and secrets that a deployment would create */
    private static Translation translate(Project project, ClusterFacts facts, Notes notes, Set<String> needs) {
        return new ClusterTarget(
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
                        })
                .translate(project, notes);
    }
}
