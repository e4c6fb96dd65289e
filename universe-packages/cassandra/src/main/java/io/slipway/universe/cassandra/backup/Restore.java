package io.slipway.universe.cassandra.backup;

import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.files.Sha256;
import io.slipway.universe.cassandra.maintenance.Parameters;
import io.slipway.universe.discovery.operation.NodeOperation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Restores this node's share of a backup, after {@link PrepareRestore} ran on one node. Loading a file twice changes
 * nothing, so an interrupted restoration can begin again.
 *
 * @param stores opens the store
 * @param service this service's name in the store
 * @param staging a folder beside the data, for files that are being loaded
 */
record Restore(Database database, Supplier<BackupStore> stores, String service, Path staging) {
    private static final long BATCH_BYTES = 1L << 30;

    String run(Map<String, String> values, NodeOperation.Progress progress) throws InterruptedException {
        Parameters parameters = PrepareRestore.parameters(values);
        String name = parameters.name("name");
        try (BackupStore store = stores.get()) {
            Archive archive = PrepareRestore.source(store, parameters, service);
            Division division = division(archive, name);
            List<Manifest> all = archive.complete(name);
            List<Definition> schema = Manifest.newest(all).schema();
            List<Manifest> manifests = all.stream()
                    .filter(manifest -> division.sources()
                            .getOrDefault(database.hostId(), List.of())
                            .contains(manifest.hostId()))
                    .toList();
            long total = manifests.stream()
                    .mapToLong(manifest -> manifest.bytesOf(division.keyspaces()))
                    .sum();
            long done = 0;
            for (Manifest manifest : manifests) {
                for (List<StoredFile> batch : Batches.of(wanted(manifest, schema, division), BATCH_BYTES)) {
                    progress.report(done, total, "bytes");
                    load(archive, manifest.hostId(), batch, division.sameRing());
                    done += batch.stream().mapToLong(StoredFile::size).sum();
                }
            }
            progress.report(total, total, "bytes");
            return "restored " + Archive.size(done) + " of " + manifests.size() + " nodes of the backup";
        } catch (IOException e) {
            throw new IllegalStateException("cannot use the folder " + staging + ": " + e, e);
        }
    }

    private Division division(Archive archive, String name) {
        String key = archive.restoreKey(name, service);
        if (!archive.store().list(key).containsKey(key)) {
            throw new IllegalStateException("the restoration of '" + name + "' is not prepared: run prepare-restore on"
                    + " one node first, or use the plan 'restore', which does both");
        }
        Division division = Division.parse(archive.store().get(key));
        Set<String> members =
                database.members().stream().map(Member::hostId).collect(Collectors.toCollection(TreeSet::new));
        if (!members.equals(division.sources().keySet())) {
            throw new IllegalStateException("the nodes of this cluster have changed since the restoration began, and"
                    + " files of the backup could be left out: truncate the tables, and start the plan again");
        }
        return division;
    }

    /**
     * Without tables that were dropped during the backup. Cassandra fills materialised views itself when rows arrive
     * from other nodes.
     */
    private static List<StoredFile> wanted(Manifest manifest, List<Definition> schema, Division division) {
        Set<String> tables = schema.stream()
                .filter(each -> each.kind().equals("table")
                        || (division.sameRing() && each.kind().equals("materialized_view")))
                .map(each -> each.keyspace() + "." + each.name())
                .collect(Collectors.toSet());
        return manifest.files().stream()
                .filter(file -> division.keyspaces().contains(file.keyspace()))
                .filter(file -> tables.contains(file.keyspace() + "." + file.table()))
                .toList();
    }

    private void load(Archive archive, String hostId, List<StoredFile> files, boolean local)
            throws IOException, InterruptedException {
        StoredFile first = files.get(0);
        FileTree.delete(staging);
        try {
            Path folder =
                    Files.createDirectories(staging.resolve(first.keyspace()).resolve(first.table()));
            for (StoredFile file : files) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                Path target = folder.resolve(file.name());
                archive.store().fetch(archive.filesOf(hostId) + file.sha256(), target);
                String sha256 = Sha256.of(target);
                if (!sha256.equals(file.sha256())) {
                    throw new IllegalStateException("the file " + file.name() + " of " + file.keyspace() + "."
                            + file.table() + " in the store is damaged: its SHA-256 is " + sha256 + ", expected "
                            + file.sha256() + "; restore another backup");
                }
            }
            if (local) {
                database.load(first.keyspace(), first.table(), folder);
            } else {
                database.stream(first.keyspace(), first.table(), folder);
            }
        } finally {
            FileTree.delete(staging);
        }
    }
}
