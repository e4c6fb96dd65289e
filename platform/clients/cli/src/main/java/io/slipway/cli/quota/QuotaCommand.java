package io.slipway.cli.quota;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "quota",
        description = {
            "Limits the resources of roles and reserves resources for them.",
            "Frameworks have roles: for example, the build agents have the role jenkins."
        },
        mixinStandardHelpOptions = true,
        subcommands = {QuotaList.class, QuotaSet.class, QuotaRemove.class})
public final class QuotaCommand {}
