package io.slipway.agent.staging;

import io.slipway.agent.sandbox.SandboxCollector;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Access to what containers have written as other users. An agent that is not root has none, but its engine has. Every
 * method blocks.
 */
public interface ForeignFiles {
    /** For an agent that is root, or has no engine. */
    ForeignFiles NONE = forImage -> Optional.empty();

    /**
     * Runs programs as the root of containers; empty if that is needless or impossible.
     *
     * @param forImage whether it is for a task with an image. Otherwise an engine that is unused or away is left alone
     */
    Optional<FileTools> asRoot(boolean forImage) throws IOException;

    /** The volumes of the engine; empty without one. */
    default Optional<EngineStore> store() {
        return Optional.empty();
    }

    /** A change by the agent itself. */
    interface Change {
        void make() throws IOException;
    }

    /** Makes a change in a folder. If that is refused, the command completes it as root. */
    default void change(Change own, Path folder, String... command) throws IOException {
        try {
            own.make();
        } catch (NoSuchFileException e) {
            throw e;
        } catch (FileSystemException e) {
            asRoot(false).orElseThrow(() -> e).run(folder, command);
        }
    }

    /** Deletes a folder with its content. */
    default void delete(Path folder) throws IOException {
        change(
                () -> SandboxCollector.deleteTree(folder),
                folder.resolveSibling(""),
                "rm",
                "-rf",
                "--one-file-system",
                folder.toString());
    }

    /** Moves a folder to another parent, which needs the right to write to it. Both are below {@code within}. */
    default void move(Path within, Path from, Path to) throws IOException {
        change(() -> Files.move(from, to), within, "mv", "-T", from.toString(), to.toString());
    }
}
