package io.slipway.agent.backup;

import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.files.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the commands around a backup. Every method blocks.
 *
 * @param owed has a file for each container whose second command has not run yet, for the next agent process
 */
record Hooks(Path owed) {
    private static final Logger LOG = LoggerFactory.getLogger(Hooks.class);
    private static final Duration RECOVERY_LIMIT = Duration.ofHours(1);

    private Path mark(VolumeUser user) {
        return owed.resolve(Sha256.of(user.container().id().value()));
    }

    void before(List<VolumeUser> users, Duration limit) throws IOException {
        for (VolumeUser user : users) {
            Files.createDirectories(owed);
            Files.writeString(mark(user), "");
            user.run(VolumeUser.Hook.BEFORE, limit);
        }
    }

    /** Runs the second command of those whose first one was started, also after an interrupt. Returns the failures. */
    List<String> after(List<VolumeUser> users, Duration limit) {
        boolean cancelled = Thread.interrupted();
        List<String> failures = new ArrayList<>();
        for (VolumeUser user : users) {
            try {
                if (Files.exists(mark(user))) {
                    user.run(VolumeUser.Hook.AFTER, limit);
                    Files.deleteIfExists(mark(user));
                }
            } catch (IOException e) {
                LOG.warn("task {}: {}", user.name(), e.getMessage());
                failures.add(String.valueOf(e.getMessage()));
            }
        }
        if (cancelled) {
            Thread.currentThread().interrupt();
        }
        return failures;
    }

    /** Runs what an earlier agent process owes to these tasks. */
    void recover(List<VolumeUser> all) throws IOException {
        if (Files.exists(owed)) {
            List<String> unused = after(all, RECOVERY_LIMIT);
            FileTree.delete(owed);
        }
    }
}
