package io.slipway.agent.staging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The folder of a volume that tasks of several users may have. Every method blocks. */
public final class SharedFolder {
    private SharedFolder() {}

    /** The file beside the folder that marks it. */
    public static Path marker(Path folder) {
        return StagedVolume.beside(folder, "shared");
    }

    /** Marks it, before such a task starts. */
    public static void mark(Path folder) throws IOException {
        Files.write(marker(folder), new byte[0]);
    }

    /** Whether it is marked. */
    public static boolean isShared(Path folder) {
        return Files.exists(marker(folder));
    }

    /** Whether it is marked and belongs to the user of a task, from whom no other may take its files. */
    public static boolean isTaken(Path folder) throws IOException {
        return isShared(folder) && !Files.getOwner(folder).equals(Files.getOwner(marker(folder)));
    }
}
