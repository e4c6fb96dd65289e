package io.slipway.cli.service;

import picocli.CommandLine.Command;

/** The plans of a service. */
@Command(
        name = "plan",
        customSynopsis = "slipway service SERVICE plan COMMAND",
        description = "Shows, starts and changes the plans of a service.",
        mixinStandardHelpOptions = true,
        subcommands = {
            PlanList.class,
            PlanShow.class,
            PlanStart.class,
            PlanChanges.Stop.class,
            PlanChanges.Pause.class,
            PlanChanges.Resume.class,
            PlanChanges.Retry.class,
            PlanChanges.Skip.class
        },
        footer = {"%nExamples:", "  slipway service kafka plan list", "  slipway service kafka plan show restart"})
final class PlanCommand extends PartCommand {}
