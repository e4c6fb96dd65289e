package io.slipway.universe.cassandra;

import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.http.s3.Bucket;
import io.slipway.http.s3.BucketAccess;
import io.slipway.runtime.text.S3Region;
import io.slipway.universe.cassandra.backup.BackupStore;
import io.slipway.universe.cassandra.backup.EncryptedStore;
import io.slipway.universe.cassandra.backup.FolderStore;
import io.slipway.universe.cassandra.backup.StoreException;
import io.slipway.universe.cassandra.backup.s3.S3Store;
import io.slipway.universe.discovery.DiscoveryException;
import io.slipway.universe.discovery.TaskConnection;
import io.slipway.universe.discovery.TaskSettings;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Opens the store that the service's options name. */
record BackupSettings(Map<String, String> environment, String appId, Path data) implements Supplier<BackupStore> {
    /** @throws StoreException if the options name none; other exceptions if they are invalid */
    @Override
    public BackupStore get() {
        String own = environment.getOrDefault("CASSANDRA_BACKUP_KEY", "").strip();
        EncryptedStore.Keys keys =
                new EncryptedStore.Keys(appId, own, sourceKey().orElse(own));
        return new EncryptedStore(open(), keys, data.resolve("restoring").resolve(".encrypted"));
    }

    /** Only a restore from another service needs it, and that names the secret if it is missing. */
    private Optional<String> sourceKey() {
        try {
            return new SlipwayClient(TaskConnection.of(environment))
                    .secrets()
                    .find(appId.substring(1) + "/source-backup-key")
                    .map(String::strip);
        } catch (ClientException | DiscoveryException e) {
            System.out.println("WARN cannot look for the secret source-backup-key: " + e.getMessage());
            return Optional.empty();
        }
    }

    private BackupStore open() {
        TaskSettings task = new TaskSettings(environment);
        String location = task.text("CASSANDRA_BACKUP_LOCATION", "");
        if (location.startsWith(BucketAccess.SCHEME)) {
            String endpoint = task.text("CASSANDRA_BACKUP_ENDPOINT", "");
            return S3Store.open(
                    new BucketAccess(
                            location,
                            endpoint,
                            S3Region.of(endpoint, task.text("CASSANDRA_BACKUP_REGION", "")),
                            task.text("CASSANDRA_BACKUP_CREDENTIALS", ""),
                            task.text("CASSANDRA_BACKUP_CA", "")),
                    Bucket.PART_BYTES);
        }
        if (!location.startsWith("/")) {
            throw new StoreException(
                    (location.isEmpty() ? "no place for backups is set" : "the backup location is '" + location + "'")
                            + ": set the option backup.location to a folder that all agents have, such as /mnt/backups,"
                            + " or to s3://bucket/folder",
                    null);
        }
        return new FolderStore(Path.of(location));
    }
}
