package io.slipway.cli.policy;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Policies;
import java.util.LinkedHashMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows what holds for a path. */
@Command(
        name = "show",
        description = "Shows what the workloads of a path may ask for, and as whom they run.",
        footer = {"%nExamples:", "  slipway policy show /shop/api"})
final class PolicyShow extends ApiCommand {
    @Parameters(paramLabel = "PATH", arity = "0..1", description = PolicyCommand.PATH)
    private String path = "/";

    PolicyShow(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Policies.Effective policy = client().policies().show(path);
        if (json()) {
            terminal().json(policy.json());
            return;
        }
        terminal().line(PolicyOutput.mode(policy.enforce()));
        terminal()
                .line(policy.path()
                        + (policy.confined()
                                ? " is confined: its processes run as "
                                        + policy.user().orElse("a user of its own") + "."
                                : " is not confined: workloads that are there now get all they ask for."));
        terminal().line("Storage for definitions and secrets: " + policy.storageMb() + " MB.");
        terminal().line("");
        PolicyOutput.rules(policy.policies(), terminal());
        terminal().line("");
        Table baseline = new Table("BASELINE ALLOWS", "VALUES");
        policy.baseline().stream()
                .map(permit -> permit.split("=", 2))
                .collect(Collectors.toMap(
                        parts -> parts[0],
                        parts -> parts.length == 1 ? "all" : parts[1],
                        (first, next) -> first + " " + next,
                        LinkedHashMap::new))
                .forEach(baseline::row);
        baseline.print(terminal());
    }
}
