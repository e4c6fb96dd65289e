package io.slipway.agent.container.docker;

import io.slipway.runtime.files.FileTree;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * {@code stdout} or {@code stderr} in a sandbox, rotated as for processes. The container can replace it, and the agent
 * may be root, so links are not followed. Blocks.
 *
 * @param maxBytes the size at which it is rotated
 * @param rotated how many rotated files are kept
 */
record OutputFile(Path file, long maxBytes, int rotated) {
    /** Also creates the file. */
    void append(byte[] bytes) throws IOException {
        int done = 0;
        do {
            if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                Files.deleteIfExists(file);
            } else if (Files.size(file) >= maxBytes) {
                FileTree.rotate(file, rotated);
            }
            try (OutputStream out = Files.newOutputStream(
                    file, StandardOpenOption.CREATE, StandardOpenOption.APPEND, LinkOption.NOFOLLOW_LINKS)) {
                int length = (int) Math.min(bytes.length - done, Math.max(0, maxBytes - Files.size(file)));
                out.write(bytes, done, length);
                done += length;
            }
        } while (done < bytes.length);
    }
}
