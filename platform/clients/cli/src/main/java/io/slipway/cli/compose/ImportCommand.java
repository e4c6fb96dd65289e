package io.slipway.cli.compose;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.SlipwayClient;
import io.slipway.deploy.compose.ComposeImport;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        terminal().json(ComposeImport.group(context(), files, variables, options.files(), this::cluster, network));
    }

    private Optional<SlipwayClient> cluster() {
        boolean asks = !offline && !network && client().listens();
        if (!asks && !offline && !network) {
            terminal().note("No cluster answers at " + url() + ", so this is for an installed one with edge.");
        }
        return asks ? Optional.of(client()) : Optional.empty();
    }
}
