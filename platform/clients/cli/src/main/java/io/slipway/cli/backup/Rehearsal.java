package io.slipway.cli.backup;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.backups.store.BackupLocation;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Restores a backup in a temporary folder. The module with the masters' components provides it as a service. */
public interface Rehearsal {
    /**
     * Blocks until all is tried and the folder is deleted.
     *
     * @param from in place of the location of the backup's schedule
     * @param work where the temporary folder is created
     * @throws io.slipway.backups.file.BackupException if the masters' state does not come back
     */
    Result run(byte[] backup, Path keyFile, Optional<BackupLocation> from, Path work, Consumer<String> progress);

    /** What has come back. Apps include pods. */
    record Result(int apps, int jobs, int secrets, int users, int teams, List<Volume> volumes) {}

    /** @param note why it was not restored, or what a real restore has to do after that */
    record Volume(String name, Outcome outcome, Optional<Snapshot> snapshot, String note) {}

    /** The newest backup of a volume. */
    record Snapshot(long number, Instant time, long bytes) {}

    /** What has become of a volume. */
    enum Outcome {
        @JsonProperty("restored")
        RESTORED,
        @JsonProperty("failed")
        FAILED,
        /** Its definition says that it needs no backups. */
        @JsonProperty("exempt")
        EXEMPT
    }
}
