package io.slipway.cli.packages;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "package",
        description = "Finds, installs, updates and removes packages such as kafka and cassandra.",
        mixinStandardHelpOptions = true,
        subcommands = {
            PackageSearch.class,
            PackageDescribe.class,
            PackageInstall.class,
            PackageUpdate.class,
            PackageList.class,
            PackageUninstall.class,
            PackageNew.class,
            PackageValidate.class,
            PackageLock.class,
            PackageBuild.class,
            RepositoryCommand.class
        })
public final class PackageCommand {}
