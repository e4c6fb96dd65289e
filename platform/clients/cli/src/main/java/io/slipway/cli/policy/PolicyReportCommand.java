package io.slipway.cli.policy;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.PolicyReport;
import picocli.CommandLine.Command;

/** Lists the workloads that break their policy. */
@Command(
        name = "report",
        description = {
            "Lists the workloads that are refused or not isolated yet.",
            "While policies are not enforced, it lists what 'slipway policy enforce' would change."
        },
        footer = {"%nExamples:", "  slipway policy report", "  slipway policy report --json"})
final class PolicyReportCommand extends ApiCommand {
    PolicyReportCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        PolicyReport report = client().policies().report();
        if (json()) {
            terminal().json(report.json());
            return;
        }
        terminal().line(PolicyOutput.mode(report.enforces()));
        if (report.refused().isEmpty()) {
            terminal().line("No workload asks for more than its policy allows.");
        }
        PolicyOutput.report(
                report,
                "These " + (report.enforces() ? "are" : "would be") + " refused, unless you run these commands:",
                terminal());
    }
}
