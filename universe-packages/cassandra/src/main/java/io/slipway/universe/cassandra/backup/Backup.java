package io.slipway.universe.cassandra.backup;

import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.time.Clock;
import io.slipway.universe.cassandra.maintenance.Parameters;
import io.slipway.universe.discovery.operation.NodeOperation;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Copies this node's data to the store: only files that are not there yet, and last the manifest. A repeated backup
 * replaces the one of the same name.
 *
 * @param stores opens the store
 * @param service this service's name in the store
 */
record Backup(Database database, Supplier<BackupStore> stores, String service, Clock clock) {
    String run(Map<String, String> values, NodeOperation.Progress progress) throws InterruptedException {
        Parameters parameters = new Parameters("backup", values, "name", "keyspace");
        String name = parameters.name("name");
        List<String> keyspaces = parameters.keyspaces(database.keyspaces());
        if (keyspaces.isEmpty()) {
            throw new IllegalStateException("there is nothing to back up: clients have not created a keyspace yet");
        }
        try (BackupStore store = stores.get()) {
            Archive archive = new Archive(store, service);
            String snapshot = "slipway-backup-" + name;
            List<Database.LocalFile> files = database.snapshot(snapshot, keyspaces);
            try {
                // After the snapshot, so that the schema knows every column in its files.
                List<Definition> schema = schema(keyspaces);
                List<DroppedColumn> dropped = keyspaces.stream()
                        .flatMap(keyspace -> database.droppedColumns(keyspace).stream())
                        .toList();
                String takenAt = clock.now().toString();
                if (!schema.equals(schema(keyspaces))) {
                    throw new IllegalStateException("the schema has changed while it was read: repeat the backup");
                }
                Copy copy = new Copy(archive, database.hostId(), progress);
                List<StoredFile> stored = copy.all(files);
                archive.commit(new Manifest(
                        name,
                        takenAt,
                        database.version(),
                        database.hostId(),
                        database.members(),
                        schema,
                        dropped,
                        stored));
                return "backed up " + Archive.size(copy.done) + ", of which " + Archive.size(copy.copied) + " were new";
            } finally {
                database.clearSnapshot(snapshot);
            }
        } catch (IOException e) {
            throw new IllegalStateException("cannot read a data file of the snapshot: " + e, e);
        }
    }

    private List<Definition> schema(List<String> keyspaces) {
        return keyspaces.stream()
                .flatMap(keyspace -> database.schema(keyspace).stream())
                .toList();
    }

    /** Copies the files of one snapshot. */
    private static final class Copy {
        private final Archive archive;
        private final String folder;
        private final NodeOperation.Progress progress;
        private final Map<String, StoredFile> known = new HashMap<>();
        private final Set<String> present;
        private long done;
        private long copied;

        Copy(Archive archive, String hostId, NodeOperation.Progress progress) {
            this.archive = archive;
            this.folder = archive.filesOf(hostId);
            this.progress = progress;
            this.present = new java.util.HashSet<>(archive.store().reusable(folder));
            archive.latest(hostId)
                    .ifPresent(manifest -> manifest.files().forEach(file -> known.put(identity(file), file)));
        }

        private static String identity(StoredFile file) {
            return file.keyspace() + "/" + file.table() + "/" + file.name() + "/" + file.size() + "/" + file.modified();
        }

        List<StoredFile> all(List<Database.LocalFile> files) throws IOException, InterruptedException {
            long total = 0;
            for (Database.LocalFile file : files) {
                total += Files.size(file.path());
            }
            List<StoredFile> stored = new ArrayList<>();
            for (Database.LocalFile file : files) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                progress.report(done, total, "bytes");
                stored.add(one(file));
            }
            progress.report(done, total, "bytes");
            return stored;
        }

        private StoredFile one(Database.LocalFile local) throws IOException {
            StoredFile file = new StoredFile(
                    local.keyspace(),
                    local.table(),
                    local.path().getFileName().toString(),
                    Files.size(local.path()),
                    Files.getLastModifiedTime(local.path()).toMillis(),
                    "");
            StoredFile same = known.get(identity(file));
            String sha256 = same == null ? Sha256.of(local.path()) : same.sha256();
            String key = folder + sha256;
            if (present.add(key)) {
                archive.store().put(key, local.path());
                copied += file.size();
            }
            done += file.size();
            return new StoredFile(file.keyspace(), file.table(), file.name(), file.size(), file.modified(), sha256);
        }
    }
}
