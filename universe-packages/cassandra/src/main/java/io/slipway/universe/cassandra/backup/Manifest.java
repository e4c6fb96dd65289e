package io.slipway.universe.cassandra.backup;

import io.slipway.client.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The part of one node in a backup. It is written last, so a backup without it is incomplete.
 *
 * @param takenAt when the snapshot was taken, such as {@code 2026-01-31T02:00:00Z}
 * @param cassandra its version, such as {@code 5.0.9}
 * @param hostId of the node
 * @param members all nodes of the cluster at that time
 * @param schema in the order in which it can be created
 * @param dropped empty in backups of Slipway 0.1.0
 */
public record Manifest(
        String name,
        String takenAt,
        String cassandra,
        String hostId,
        List<Member> members,
        List<Definition> schema,
        List<DroppedColumn> dropped,
        List<StoredFile> files) {
    private static final int VERSION = 1;
    private static final Pattern VERSION_NUMBERS = Pattern.compile("(\\d{1,6})\\.(\\d{1,6})");

    /** Copies. */
    public Manifest {
        members = List.copyOf(members);
        schema = List.copyOf(schema);
        dropped = List.copyOf(dropped);
        files = List.copyOf(files);
    }

    byte[] bytes() {
        return Json.object()
                .with("version", VERSION)
                .with("name", name)
                .with("takenAt", takenAt)
                .with("cassandra", cassandra)
                .with("hostId", hostId)
                .with("members", Json.array(members.stream().map(Member::json).toList()))
                .with("schema", Json.array(schema.stream().map(Definition::json).toList()))
                .with(
                        "dropped",
                        Json.array(dropped.stream().map(DroppedColumn::json).toList()))
                .with("files", Json.array(files.stream().map(StoredFile::json).toList()))
                .toString()
                .getBytes(StandardCharsets.UTF_8);
    }

    /** @throws StoreException if a later version of this package wrote it */
    static Manifest parse(byte[] bytes) {
        Json json = Json.parse(bytes);
        if (json.get("version").number(0) != VERSION) {
            throw new StoreException(
                    "the backup has format " + json.get("version") + ", and this version of the package reads format "
                            + VERSION + ": update the service",
                    null);
        }
        return new Manifest(
                json.get("name").text(""),
                json.get("takenAt").text(""),
                json.get("cassandra").text(""),
                json.get("hostId").text(""),
                json.get("members").items().stream().map(Member::of).toList(),
                json.get("schema").items().stream().map(Definition::of).toList(),
                json.get("dropped").items().stream().map(DroppedColumn::of).toList(),
                json.get("files").items().stream().map(StoredFile::of).toList());
    }

    /**
     * Whether a Cassandra of this version can read the files. It skips files of later versions without an error.
     *
     * @param version such as {@code 5.0.9}; the last number does not matter
     */
    boolean isReadableBy(String version) {
        int[] files = numbers(cassandra);
        int[] reader = numbers(version);
        return files[0] < reader[0] || (files[0] == reader[0] && files[1] <= reader[1]);
    }

    private static int[] numbers(String version) {
        Matcher matcher = VERSION_NUMBERS.matcher(version);
        return matcher.lookingAt()
                ? new int[] {Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2))}
                : new int[] {0, 0};
    }

    /** The part that was taken last. Its schema knows all columns of the others, if only as dropped ones. */
    static Manifest newest(List<Manifest> parts) {
        return Collections.max(parts, Comparator.comparing(part -> Instant.parse(part.takenAt())));
    }

    /** The node itself. */
    Member member() {
        return members.stream()
                .filter(each -> each.hostId().equals(hostId))
                .findFirst()
                .orElseThrow(() -> new StoreException("the backup of node " + hostId + " does not list it", null));
    }

    long bytesOf(List<String> keyspaces) {
        return files.stream()
                .filter(file -> keyspaces.contains(file.keyspace()))
                .mapToLong(StoredFile::size)
                .sum();
    }
}
