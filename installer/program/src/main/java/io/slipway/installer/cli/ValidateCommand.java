package io.slipway.installer.cli;

import io.slipway.cli.command.CommandException;
import io.slipway.client.json.Json;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.Problem;
import io.slipway.runtime.text.Format;
import java.util.List;
import picocli.CommandLine.Command;

/** Checks {@code cluster.yaml}. */
@Command(
        name = "validate",
        description = {"Checks cluster.yaml and shows all errors, or the resulting cluster.", "Connects to no host."},
        footer = {
            "%nExit codes: 0 valid, 2 invalid.",
            "%nExamples:",
            "  slipway install validate",
            "  slipway install validate --file config.yaml    a DC/OS config.yaml works, too"
        })
final class ValidateCommand extends PhaseCommand {
    ValidateCommand(InstallerContext context) {
        super(context);
    }

    @Override
    void run() {
        ClusterFile file = clusterFile();
        if (json()) {
            List<Problem> problems = file.problems(context().home());
            terminal()
                    .json(Json.object()
                            .with("valid", problems.isEmpty())
                            .with("problems", json(problems))
                            .with("notes", json(file.reading().notes())));
            if (!problems.isEmpty()) {
                throw CommandException.usage(file.path() + " has " + Format.count(problems.size(), "problem"));
            }
            return;
        }
        Inventory inventory = file.inventory(terminal(), context().home());
        terminal().line("Cluster " + inventory.clusterName() + " in " + file.path() + ":");
        for (HostSpec host : inventory.hosts()) {
            terminal().line("  " + host.address() + "  " + host.rolesInWords());
        }
        terminal().line("The file is valid. Next: slipway install preflight");
    }

    private static Json json(List<Problem> problems) {
        return Json.array(problems.stream()
                .map(problem -> Json.object().with("line", problem.line()).with("message", problem.message()))
                .toList());
    }
}
