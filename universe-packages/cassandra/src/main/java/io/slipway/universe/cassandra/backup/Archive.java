package io.slipway.universe.cassandra.backup;

import io.slipway.universe.cassandra.maintenance.Sizes;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The backups of one service in a store:
 *
 * <pre>
 * SERVICE/backups/NAME/HOST-ID.json         the manifest of a node
 * SERVICE/files/HOST-ID/SHA-256             its data files, shared by its backups
 * SERVICE/latest/HOST-ID                    the name of the node's last backup
 * SERVICE/restores/NAME/OTHER-SERVICE.json  how a restoration is divided among nodes
 * </pre>
 *
 * @param service its name in the store
 */
record Archive(BackupStore store, String service) {
    /** The name of an app in the store, {@code data_cassandra} for {@code /data/cassandra}. */
    static String nameOf(String appId) {
        return appId.replaceFirst("^/", "").replace('/', '_');
    }

    private String manifest(String backup, String hostId) {
        return service + "/backups/" + backup + "/" + hostId + ".json";
    }

    private String latestKey(String hostId) {
        return service + "/latest/" + hostId;
    }

    String filesOf(String hostId) {
        return service + "/files/" + hostId + "/";
    }

    /** Completes a node's part of a backup. If it replaces another, the files that only that one needed go. */
    void commit(Manifest manifest) {
        String key = manifest(manifest.name(), manifest.hostId());
        boolean replaces = store.list(key).containsKey(key);
        store.put(key, manifest.bytes());
        store.put(latestKey(manifest.hostId()), manifest.name().getBytes(StandardCharsets.UTF_8));
        if (replaces) {
            deleteUnneeded(manifest.hostId());
        }
    }

    /** Names of all backups that have at least one node, and the ids of these nodes. */
    Map<String, Set<String>> names() {
        String prefix = service + "/backups/";
        Map<String, Set<String>> names = new TreeMap<>();
        for (String key : store.list(prefix).keySet()) {
            String[] parts = key.substring(prefix.length()).split("/");
            if (parts.length == 2 && parts[1].endsWith(".json")) {
                names.computeIfAbsent(parts[0], name -> new TreeSet<>())
                        .add(parts[1].substring(0, parts[1].length() - ".json".length()));
            }
        }
        return names;
    }

    /** The manifest that a node wrote last; empty if there is none or it was deleted. */
    Optional<Manifest> latest(String hostId) {
        String pointer = latestKey(hostId);
        if (!store.list(pointer).containsKey(pointer)) {
            return Optional.empty();
        }
        String key = manifest(new String(store.get(pointer), StandardCharsets.UTF_8), hostId);
        return store.list(key).containsKey(key) ? Optional.of(Manifest.parse(store.get(key))) : Optional.empty();
    }

    /** The names of the files that a node's backups need. Reads one manifest at a time. */
    private Set<String> needed(String hostId) {
        Set<String> files = new HashSet<>();
        names().forEach((name, hosts) -> {
            if (hosts.contains(hostId)) {
                Manifest.parse(store.get(manifest(name, hostId))).files().forEach(file -> files.add(file.sha256()));
            }
        });
        return files;
    }

    /**
     * The manifests of all nodes of a backup.
     *
     * @throws StoreException if there is no such backup, or a node is missing
     */
    List<Manifest> complete(String name) {
        Map<String, Set<String>> names = names();
        Set<String> hosts = Optional.ofNullable(names.get(name))
                .orElseThrow(() -> new StoreException(
                        "there is no backup '" + name + "' of " + service + ", only " + names.keySet(), null));
        List<Manifest> manifests = hosts.stream()
                .map(host -> Manifest.parse(store.get(manifest(name, host))))
                .toList();
        // The ring of the newest manifest counts: a node may have been replaced since an earlier backup of this name.
        Manifest newest = Manifest.newest(manifests);
        Set<String> members = newest.members().stream().map(Member::hostId).collect(Collectors.toSet());
        String missing = newest.members().stream()
                .filter(member -> !hosts.contains(member.hostId()))
                .map(member -> member.hostId() + " (rack " + member.rack() + ")")
                .collect(Collectors.joining(", "));
        if (!missing.isEmpty()) {
            throw new StoreException(
                    "the backup '" + name + "' is incomplete, it lacks the nodes " + missing
                            + ": run it again, or restore another one of " + names.keySet(),
                    null);
        }
        return manifests.stream()
                .filter(manifest -> members.contains(manifest.hostId()))
                .toList();
    }

    /**
     * Deletes a node's part of a backup, and the files that no other backup needs.
     *
     * @return the bytes that were freed
     */
    private long delete(String name, String hostId) {
        store.delete(manifest(name, hostId));
        return deleteUnneeded(hostId);
    }

    private long deleteUnneeded(String hostId) {
        Set<String> needed = needed(hostId);
        String prefix = filesOf(hostId);
        long freed = 0;
        for (Map.Entry<String, Long> file : store.list(prefix).entrySet()) {
            if (!needed.contains(file.getKey().substring(prefix.length()))) {
                store.delete(file.getKey());
                freed += file.getValue();
            }
        }
        return freed;
    }

    /**
     * Deletes a node's part of a backup. The first node also deletes the parts of nodes that have left the cluster.
     *
     * @param members ids of all nodes
     * @return the bytes that were freed
     */
    long delete(String name, String hostId, Collection<String> members) {
        Set<String> hosts = new TreeSet<>(Set.of(hostId));
        if (members.stream().min(String::compareTo).filter(hostId::equals).isPresent()) {
            hosts.addAll(names().getOrDefault(name, Set.of()));
            hosts.removeIf(host -> members.contains(host) && !host.equals(hostId));
        }
        return hosts.stream().mapToLong(host -> delete(name, host)).sum();
    }

    String restoreKey(String backup, String target) {
        return service + "/restores/" + backup + "/" + target + ".json";
    }

    /** Describes sizes for people. */
    static String size(long bytes) {
        return Sizes.text(bytes);
    }
}
