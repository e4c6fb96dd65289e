package io.slipway.cli.policy;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Policies;
import io.slipway.client.PolicyReport;
import picocli.CommandLine.Option;

/** A command that can take a power from workloads that use it. */
abstract class PolicyChangeCommand extends ApiCommand {
    @Option(
            names = "--allow-existing",
            description = "Let existing workloads keep what they ask for, by rules for their own paths.")
    private boolean allowExisting;

    @Option(
            names = "--force",
            description = "Make the change even if existing workloads cannot start tasks afterwards.")
    private boolean force;

    @Option(names = "--dry-run", description = "Only list the workloads that the change affects.")
    private boolean dryRun;

    PolicyChangeCommand(Context context) {
        super(context);
    }

    abstract PolicyReport change(Policies policies, Policies.Existing existing);

    /** The sentence after the change. */
    abstract String done();

    @Override
    protected final void run() {
        if (allowExisting && force) {
            throw CommandException.usage("--allow-existing and --force contradict each other; use one of them.");
        }
        Policies.Existing real =
                allowExisting ? Policies.Existing.ALLOW : force ? Policies.Existing.FORCE : Policies.Existing.PROTECT;
        PolicyReport report = change(client().policies(), dryRun ? Policies.Existing.DRY_RUN : real);
        if (json()) {
            terminal().json(report.json());
            return;
        }
        terminal()
                .line(
                        dryRun
                                ? "Nothing was changed. Workloads that would be refused: "
                                        + report.refused().size() + "."
                                : done());
        PolicyOutput.report(
                report,
                allowExisting
                        ? "These keep what they ask for, as by these commands:"
                        : "With this change these cannot start tasks, until you change them or run these commands:",
                terminal());
        if (!report.enforces()) {
            terminal().line(PolicyOutput.mode(false));
        }
    }
}
