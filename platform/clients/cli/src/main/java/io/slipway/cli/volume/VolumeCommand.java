package io.slipway.cli.volume;

import java.util.Map;
import picocli.CommandLine;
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
public final class VolumeCommand {
    /** The verbs of earlier releases, with the commands that they still run. */
    private static final Map<String, Class<?>> FORMER = Map.of(
            "backup", VolumeExport.class,
            "restore", VolumeImport.class,
            "rename", VolumeName.class,
            "backups", VolumeBackupStatus.class,
            "snapshots", VolumeBackupList.class,
            "recover", VolumeBackupRestore.class,
            "password", VolumePassword.class);

    /** Adds those as hidden commands. Help and completion would show picocli's own aliases. */
    public static void addFormerVerbs(CommandLine volume, CommandLine.IFactory factory) {
        FORMER.forEach((verb, type) -> {
            CommandLine former = new CommandLine(type, factory);
            former.getCommandSpec().name(verb).usageMessage().hidden(true);
            volume.addSubcommand(verb, former);
        });
    }
}
