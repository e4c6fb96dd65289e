package io.slipway.cli.job;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "job",
        description = "Manages jobs: programs that run by schedule, on request or after other jobs.",
        mixinStandardHelpOptions = true,
        subcommands = {
            JobAdd.class,
            JobList.class,
            JobShow.class,
            JobUpdate.class,
            JobEnable.class,
            JobDisable.class,
            JobStart.class,
            JobBackfill.class,
            JobRuns.class,
            JobLog.class,
            JobStop.class,
            JobRemove.class
        },
        footer = {
            "%nExamples:",
            "  slipway deploy -f report.yaml    create or change a job: a file with a schedule",
            "  slipway job run /shop/report --wait"
        })
public final class JobCommand {}
