package io.slipway.cli.bundle;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "bundle",
        description =
                "Creates and imports bundles: packages with all their files, for clusters without internet access.",
        mixinStandardHelpOptions = true,
        subcommands = {BundleCreate.class, BundleList.class, BundleImport.class})
public final class BundleCommand {}
