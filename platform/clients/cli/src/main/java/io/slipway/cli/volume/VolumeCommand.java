package io.slipway.cli.volume;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "volume",
        description = {
            "Lists, names, exports, imports, moves and removes volumes.",
            "For their scheduled backups, see 'slipway backup volume --help'."
        },
        mixinStandardHelpOptions = true,
        subcommands = {
            VolumeList.class,
            VolumeShow.class,
            VolumeCreate.class,
            VolumeName.class,
            VolumeExport.class,
            VolumeImport.class,
            VolumeAccept.class,
            VolumeMove.class,
            VolumeRemove.class
        },
        footer = {"%nExamples:", "  slipway volume list", "  slipway volume export /shop/db db.tar.gz"})
public final class VolumeCommand {}
