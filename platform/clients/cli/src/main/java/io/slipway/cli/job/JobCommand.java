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
            "  slipway job add report --cmd 'echo hello' --cron '30 2 * * *' --timezone Europe/Berlin",
            "  slipway job run report --wait"
        })
public final class JobCommand {}
