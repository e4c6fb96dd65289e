package io.slipway.cli.app;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "app",
        description = "Deploys, scales, restarts and inspects apps.",
        mixinStandardHelpOptions = true,
        subcommands = {
            AppList.class,
            AppShow.class,
            AppStatus.class,
            AppAdd.class,
            AppUpdate.class,
            AppScale.class,
            AppAutoscale.class,
            AppRestart.class,
            AppRemove.class,
            AppTasks.class,
            AppTop.class,
            AppLog.class,
            AppExec.class,
            AppFiles.class,
            AppCopy.class
        })
public final class AppCommand {}
