package io.slipway.cli.volume;

import picocli.CommandLine.Command;

/** The commands for scheduled backups of volumes. */
@Command(
        name = "volume",
        description = "Lists and restores the scheduled backups of volumes.",
        mixinStandardHelpOptions = true,
        subcommands = {VolumeBackupStatus.class, VolumeBackupList.class, VolumeBackupRestore.class, VolumePassword.class
        },
        footer = {"%nExamples:", "  slipway backup volume status", "  slipway backup volume restore /shop/db"})
public final class VolumeBackupCommand {}
