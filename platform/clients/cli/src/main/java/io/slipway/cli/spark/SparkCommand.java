package io.slipway.cli.spark;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "spark",
        description = "Runs programs with Apache Spark on the cluster.",
        mixinStandardHelpOptions = true,
        subcommands = {SparkSubmit.class, SparkList.class, SparkStatus.class, SparkLog.class, SparkKill.class})
public final class SparkCommand {}
