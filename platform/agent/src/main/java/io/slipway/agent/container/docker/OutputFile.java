package io.slipway.agent.container.docker;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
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
                rotate();
            }
            try (OutputStream out = Files.newOutputStream(
                    file, StandardOpenOption.CREATE, StandardOpenOption.APPEND, LinkOption.NOFOLLOW_LINKS)) {
                int length = (int) Math.min(bytes.length - done, Math.max(0, maxBytes - Files.size(file)));
                out.write(bytes, done, length);
                done += length;
            }
        } while (done < bytes.length);
    }

    private void rotate() throws IOException {
        for (int number = rotated; number > 0; number--) {
            Path newer = number == 1 ? file : numbered(number - 1);
            if (Files.exists(newer, LinkOption.NOFOLLOW_LINKS)) {
                Files.move(newer, numbered(number), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        Files.deleteIfExists(file);
    }

    private Path numbered(int number) {
        return file.resolveSibling(file.getFileName() + "." + number);
    }
}
