package io.slipway.runtime.jdk;

import io.slipway.runtime.files.Sha256;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What keeps a {@link JdkCopy} from being deleted, for as long as it exists. Nothing has to be released.
 *
 * @param id the id of a process, or an absolute path
 */
public record JdkUser(String id) {
    /** A task, by the folder of its records. It may outlive its agent, and start Java at any time. */
    public static JdkUser of(Path records) {
        return new JdkUser(records.toAbsolutePath().toString());
    }

    String fileName() {
        return Sha256.of(id);
    }

    boolean exists() {
        return id.matches("[0-9]{1,18}")
                ? ProcessHandle.of(Long.parseLong(id)).isPresent()
                : id.startsWith("/") && !Files.notExists(Path.of(id));
    }
}
