package io.slipway.cli.policy;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.json.Json;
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
        Json policy = client().policies().show(path);
        if (json()) {
            terminal().json(policy);
            return;
        }
        terminal().line(PolicyOutput.mode(policy.get("enforce").flag(false)));
        terminal()
                .line(policy.get("path").text("")
                        + (policy.get("confined").flag(false)
                                ? " is confined: its processes run as "
                                        + policy.get("user").text("a user of its own") + "."
                                : " is not confined: workloads that are there now get all they ask for."));
        terminal()
                .line("Storage for definitions and secrets: "
                        + policy.get("storageMb").number(0) + " MB.");
        terminal().line("");
        PolicyOutput.rules(policy.get("policies"), terminal());
        terminal().line("");
        Table baseline = new Table("BASELINE ALLOWS", "VALUES");
        policy.get("baseline").texts().stream()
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
