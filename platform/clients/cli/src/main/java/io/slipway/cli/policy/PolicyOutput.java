package io.slipway.cli.policy;

import io.slipway.cli.terminal.Table;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.Policies;
import io.slipway.client.PolicyReport;
import java.util.List;
import java.util.stream.Collectors;

/** What several commands print. */
final class PolicyOutput {
    private PolicyOutput() {}

    static String mode(boolean enforces) {
        return enforces
                ? "Policies are enforced."
                : "Policies are only reported; 'slipway policy enforce' enforces them.";
    }

    static void rules(List<Policies.Policy> policies, Terminal terminal) {
        if (policies.isEmpty()) {
            terminal.line("There are no rules, so the baseline holds for teams and for the paths of developers.");
            return;
        }
        Table table = new Table("PATH", "CONFINED", "STORAGE", "RULES (FIRST MATCH COUNTS)");
        for (Policies.Policy policy : policies) {
            String rules = policy.rules().stream().map(Policies.Rule::text).collect(Collectors.joining(", "));
            table.row(
                    policy.path(),
                    policy.confined() ? "yes" : "no",
                    policy.storageMb() + " MB",
                    rules.isEmpty() ? "-" : rules);
        }
        table.print(terminal);
    }

    /** @param heading of the refused workloads */
    static void report(PolicyReport report, String heading, Terminal terminal) {
        if (!report.refused().isEmpty()) {
            terminal.line(heading);
        }
        for (PolicyReport.Refused workload : report.refused()) {
            terminal.line("  " + workload.kind() + " " + workload.path() + " ("
                    + workload.wishes().stream()
                            .map(one -> one.field() + ": " + one.permit())
                            .collect(Collectors.joining(", "))
                    + ")");
            terminal.line("    " + workload.command());
        }
        if (!report.names().isEmpty()) {
            terminal.line("These names stay in use. Remove them, or settle them with 'slipway team share':");
            report.names().forEach(conflict -> terminal.line("  " + conflict));
        }
        if (!report.isolated().isEmpty()) {
            terminal.line(
                    "Under enforced policies the next tasks of these are isolated, and their processes are not root:");
            report.isolated().forEach(workload -> terminal.line("  " + workload.kind() + " " + workload.path()));
            terminal.line("Running tasks stay as they are. Restart them while you watch, with 'slipway app restart'.");
        }
    }
}
