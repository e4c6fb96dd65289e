package io.slipway.installer.rollout;

import io.slipway.backups.file.LogKeyUse;
import io.slipway.client.Masters;
import io.slipway.installer.state.SavedLogKeys;
import io.slipway.installer.steps.HostSteps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Prepares a running cluster for a key of the log, and finds what that key does not protect. */
public record LogEncrypting(MasterReplacement.Setting cluster) {
    /**
     * Gives all masters the key to switch to.
     *
     * @param rotate whether that is a new one although the log is encrypted
     * @throws RolloutException if a master does not get the key
     */
    public void deliverKey(Rollout rollout, boolean rotate) {
        SavedLogKeys saved = new SavedLogKeys(cluster.state());
        rollout.plan(rollout.nodes(cluster.inventory().masters())); // saves the keys that only masters have
        rollout.work().throwIfMasterFailed("nothing was changed");
        if (rotate || saved.read().isEmpty()) {
            saved.addUnused(masters().encryption().key());
        }
        rollout.deployMasters();
    }

    /** Of a master that answers. */
    public Masters masters() {
        return cluster.cluster().answering(cluster.inventory().masters()).masters();
    }

    /** Earlier copies of the state. They may be the only ones of their time, so the user decides about them. */
    public List<String> leftovers() {
        List<String> left = new ArrayList<>(plainBackups());
        Duration timeout = cluster.inventory().ssh().commandTimeout();
        cluster.fleet()
                .onAll(cluster.inventory().masters(), (spec, host) -> new HostSteps(host, "", timeout).earlierLogs())
                .forEach((spec, outcome) -> outcome.orThrow().forEach(path -> left.add(spec.address() + ":" + path)));
        return left;
    }

    private List<String> plainBackups() {
        Path folder = cluster.state().path().resolve(ReleaseChange.BACKUPS);
        try (Stream<Path> files = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
            return files.filter(file -> file.toString().endsWith(".backup") && !LogKeyUse.isNeededBy(file))
                    .map(Path::toString)
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new RolloutException("the log is encrypted, but " + folder + " cannot be read: " + e);
        }
    }
}
