package io.slipway.cli.image;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "image",
        description = "Shows the container images that agents have, and checks whether they can pull one.",
        mixinStandardHelpOptions = true,
        subcommands = {ImageList.class, ImageCheck.class, ImageRegistry.class})
public final class ImageCommand {}
