package io.slipway.installer.cli;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.json.Json;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.plan.Node;
import io.slipway.installer.plan.Step;
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.rollout.Rollout;
import io.slipway.runtime.text.Format;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** Shows what would be changed. */
@Command(
        name = "plan",
        description = {"Shows what deploy would change on each host.", "Changes nothing."},
        footer = {
            "%nExit codes: 0 done, whether or not there are changes; 1 a host could not be checked;",
            "2 a daemon would refuse its new settings.",
            "%nExamples:",
            "  slipway install plan",
            "  slipway install plan --json"
        })
final class PlanCommand extends HostsCommand {
    PlanCommand(InstallerContext context) {
        super(context);
    }

    @Override
    Access access() {
        return Access.PLANS;
    }

    @Override
    void run() {
        context().listener().phase("plan");
        try (Session session = session()) {
            ReleaseArchive release = session.releases().expected();
            checkNetwork(session);
            session.network().changes().forEach(line -> session.note("deploy applies " + line));
            List<HostSpec> added = session.addedMasters();
            added.forEach(host -> session.note("masters: " + host + " joins, and copies the state from the others"));
            Rollout rollout = added.isEmpty() ? session.rollout(release) : session.replacing(release);
            Map<Node, List<Step>> plan =
                    rollout.plan(rollout.nodes(session.inventory().hosts()));
            Map<HostSpec, String> refusals = rollout.refusals(plan);
            Json json = json(release, plan, rollout.failures(), refusals);
            context().listener().result("plan", json);
            if (json()) {
                terminal().json(json);
            } else {
                print(terminal(), release, plan);
            }
            if (!refusals.isEmpty()) {
                throw CommandException.usage(Rollout.text(refusals));
            }
            if (!rollout.failures().isEmpty()) {
                throw new CommandException(Format.count(rollout.failures().size(), "host") + " could not be checked: "
                        + rollout.failures().keySet().stream()
                                .map(HostSpec::address)
                                .collect(Collectors.joining(", ")));
            }
        }
    }

    /** Prints the plan as text. */
    static void print(Terminal terminal, ReleaseArchive release, Map<Node, List<Step>> plan) {
        terminal.line("Release " + release.id().id());
        int all = 0;
        for (Map.Entry<Node, List<Step>> entry : plan.entrySet()) {
            List<Step> steps = entry.getValue();
            all += steps.size();
            terminal.line(entry.getKey().spec().address() + "  "
                    + entry.getKey().spec().rolesInWords()
                    + (steps.isEmpty() ? ": up to date" : ": " + Format.count(steps.size(), "step")));
            steps.forEach(step -> terminal.line("  " + step.text()));
        }
        terminal.line(
                all == 0
                        ? "All hosts are up to date."
                        : Format.count(all, "step") + ": + creates, ~ changes. 'slipway install deploy' applies "
                                + (all == 1 ? "it." : "them."));
    }

    private static Json json(
            ReleaseArchive release,
            Map<Node, List<Step>> plan,
            Map<HostSpec, String> failures,
            Map<HostSpec, String> refusals) {
        return Json.object()
                .with("release", release.id().id())
                .with(
                        "hosts",
                        Json.array(plan.entrySet().stream()
                                .map(entry -> Json.object()
                                        .with("host", entry.getKey().spec().address())
                                        .with(
                                                "steps",
                                                Json.array(entry.getValue().stream()
                                                        .map(PlanCommand::json)
                                                        .toList())))
                                .toList()))
                .with("failures", reasons(failures))
                .with("refusedSettings", reasons(refusals));
    }

    private static Json json(Step step) {
        return Json.object()
                .with("what", step.item().id())
                .with("reason", step.reason().text())
                .with("creates", step.creates());
    }

    private static Json reasons(Map<HostSpec, String> byHost) {
        return Json.array(byHost.entrySet().stream()
                .map(entry ->
                        Json.object().with("host", entry.getKey().address()).with("reason", entry.getValue()))
                .toList());
    }
}
