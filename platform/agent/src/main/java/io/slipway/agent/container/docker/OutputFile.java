package io.slipway.agent.container.docker;

import io.slipway.runtime.files.FileTree;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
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
    /** 0 if it is missing. */
    long size() {
        return file.toFile().length();
    }

    /** At most so many bytes from an offset on; none if they cannot be read. */
    ByteBuffer read(long offset, int most) {
        if (offset < 0 || size() <= offset || !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return ByteBuffer.allocate(0);
        }
        try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
            in.skipNBytes(offset);
            return ByteBuffer.wrap(in.readNBytes(most));
        } catch (IOException e) {
            return ByteBuffer.allocate(0);
        }
    }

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
