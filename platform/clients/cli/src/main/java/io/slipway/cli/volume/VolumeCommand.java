package io.slipway.cli.volume;

import picocli.CommandLine.Command;

/** The noun. */
@Command(
        name = "volume",
        description = "Lists, backs up, restores, moves and removes persistent volumes.",
        mixinStandardHelpOptions = true,
        subcommands = {
            VolumeList.class,
            VolumeShow.class,
            VolumeCreate.class,
            VolumeRename.class,
            VolumeBackup.class,
            VolumeRestore.class,
            VolumeBackups.class,
            VolumeSnapshots.class,
            VolumeRecover.class,
            VolumeAccept.class,
            VolumePassword.class,
            VolumeMove.class,
            VolumeRemove.class
        },
        footer = {"%nExamples:", "  slipway volume list", "  slipway volume backup /shop/db db.tar.gz"})
public final class VolumeCommand {}
