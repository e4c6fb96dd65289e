package io.slipway.cli.packages;

import io.slipway.cli.command.CommandException;
import io.slipway.packages.repository.SourceFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Finds the package sources that a command is about. */
final class SourceFolders {
    private SourceFolders() {}

    /**
     * The folders of all releases in or below a folder.
     *
     * @throws CommandException if there is none
     */
    static List<Path> releases(Path folder) {
        return releases(folder, false);
    }

    static List<Path> releases(Path folder, boolean mayBeEmpty) {
        if (!Files.isDirectory(folder)) {
            throw CommandException.usage("there is no folder '" + folder + "'; expected a package or a folder with"
                    + " packages. 'slipway package new NAME' creates one.");
        }
        try {
            List<Path> releases = Files.exists(folder.resolve("package.json"))
                    ? List.of(folder)
                    : new SourceFolder(folder).releases();
            if (releases.isEmpty() && !mayBeEmpty) {
                throw CommandException.usage("there is no package in '" + folder
                        + "'; expected files such as K/kafka/0/package.json in it.");
            }
            return releases;
        } catch (IOException e) {
            throw new CommandException("cannot read the folder '" + folder + "': " + e + ".");
        }
    }
}
