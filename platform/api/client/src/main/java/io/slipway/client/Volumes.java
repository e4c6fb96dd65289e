package io.slipway.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonRecord;
import io.slipway.client.json.OmitEmpty;
import io.slipway.runtime.id.Ids;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The persistent volumes of apps and pods: {@code /slipway/v1/volumes}. Thread-safe. */
public final class Volumes {
    private static final String PATH = "/slipway/v1/volumes";

    private final ApiClient api;

    Volumes(ApiClient api) {
        this.api = api;
    }

    /**
     * The volumes that the caller sees.
     *
     * @param transfers those that have not ended
     * @param warnings about the nodes that could not be asked
     * @param named always true; commands of release 0.4.0 use named volumes only then
     */
    public record Listing(List<Volume> volumes, List<Progress> transfers, List<String> warnings, boolean named)
            implements JsonRecord {}

    /**
     * A folder with data on a node.
     *
     * @param app the id of its app or pod; for a volume that no instance owns, of its group
     * @param instance empty if no instance owns it
     * @param path its path in an app, or its name in a pod
     * @param state {@code in-use}; {@code kept} for an app that may use it again; {@code orphan}; or "lost"
     *     with its node
     * @param note why it is in that state, or what is wrong with it; may be empty
     * @param task empty if no task uses it now
     * @param sizeMb empty if no definition has it
     * @param usedBytes empty if it has not been measured
     * @param freeBytes of its disk
     * @param folder on its node; empty if that has not responded
     * @param kind {@code persistent} for that of an instance, "named", {@code engine} or {@code host}
     * @param names its full name, such as {@code /shop/uploads}, and then earlier ones that still work; may be
     *     empty
     * @param users the paths of the apps, pods and jobs that mount it
     * @param engine the volume of the container engine that has its data; empty for a folder of the agent
     * @param isRecorded whether the masters know it
     * @param lastBackup when its last good backup was taken
     */
    public record Volume(
            String id,
            String app,
            Optional<Long> instance,
            @OmitEmpty String path,
            String state,
            String note,
            String agentId,
            String host,
            @OmitEmpty String task,
            Optional<Long> sizeMb,
            Optional<Long> usedBytes,
            Optional<Long> freeBytes,
            @OmitEmpty String folder,
            String kind,
            List<String> names,
            List<String> users,
            Optional<String> engine,
            @JsonProperty("recorded") boolean isRecorded,
            Optional<Instant> lastBackup)
            implements JsonRecord {
        /** Returns its name, or else its id. */
        public String title() {
            return names.isEmpty() ? id : names.get(0);
        }
    }

    /** The id of a volume, and its new full name. */
    public record Renaming(String id, String name) implements JsonRecord {}

    /**
     * A local volume of a node's container engine.
     *
     * @param containers the names of the running containers that mount it
     * @param volume the id under which the masters know it, if they do
     */
    public record EngineVolume(
            String name, String agentId, String host, List<String> containers, Optional<String> volume)
            implements JsonRecord {}

    /**
     * The result of {@link #findInEngines}.
     *
     * @param warnings about the nodes that could not be asked
     */
    public record EngineVolumes(List<EngineVolume> volumes, List<String> warnings) implements JsonRecord {}

    /**
     * The request for a transfer.
     *
     * @param kind {@code backup}, {@code restore}, {@code move}, {@code create} or {@code accept}
     * @param volume its id; to create one, its full name
     * @param engine to create one: the volume of an engine whose data it gets
     * @param archive to create one: whether the client sends its content
     * @param agentId of the volume, if several have its id
     * @param live for a backup: the instance keeps running
     * @param from for a restore: another volume of the app, in place of an upload
     * @param to for a move, a new volume or a lost one: the id or host of a node; null for any
     */
    public record Order(
            String kind,
            String volume,
            @Nullable String agentId,
            @Nullable Boolean live,
            @Nullable String from,
            @Nullable String to,
            @Nullable String engine,
            @Nullable Boolean archive,
            @Nullable FromBackup backup)
            implements JsonRecord {}

    /** A scheduled backup as the source of a restore, with the app and the origin of its volume. */
    public record FromBackup(String app, String origin, long number) {}

    /**
     * How far a transfer is.
     *
     * @param state {@code running}, {@code open} while it waits for the client, {@code done} or {@code failed}
     * @param message the present step; at the end a warning or the cause of the failure
     * @param bytes of the compressed archive
     */
    public record Progress(String id, String kind, String volume, String state, String message, long bytes)
            implements JsonRecord {}

    /** A backup, restore or move that the leader carries out. It ends with that leader. */
    public final class Transfer {
        private final String path = PATH + "/transfers/" + Ids.secure().uuid();
        private final String query;

        private Transfer(String owner) {
            this.query = "?app=" + Paths.value(owner);
        }

        public Progress progress() {
            return api.get(path + query, Progress.class);
        }

        /** The tar.gz, once the state is {@code open}: the output of a backup, or the input of a restore. */
        public TaskCommand archive() {
            return new TaskCommand(api, path + "/data" + query);
        }

        /** Ends it, unless it has taken effect. A stopped instance starts again. */
        public void cancel() {
            api.send("DELETE", path + query, Json.MISSING);
        }
    }

    /**
     * @param path of an app, a pod or a group; {@code /} for all
     * @param usage whether to measure them, which can take some seconds
     */
    public Listing list(String path, boolean usage) {
        return api.get(PATH + "?app=" + Paths.value(path) + "&usage=" + usage, Listing.class);
    }

    /** @param live whether its instance keeps running, so that the archive may be inconsistent */
    public Transfer backup(Volume volume, boolean live) {
        return start("backup", volume, live, Optional.empty(), Optional.empty());
    }

    /** @param from another volume of the same app; empty to send an archive */
    public Transfer restore(Volume volume, Optional<Volume> from) {
        return start("restore", volume, null, from.map(Volume::id), Optional.empty());
    }

    /**
     * Moves the instance of this volume with all its volumes, which get new ids.
     *
     * @param node its id or host; empty for any other that fits
     */
    public Transfer move(Volume volume, Optional<String> node) {
        return start("move", volume, null, Optional.empty(), node);
    }

    /**
     * Restores a scheduled backup, which the node reads straight from its location.
     *
     * @param source the volume whose backup it is
     * @param node the id or host of the new node for a lost volume; empty for any that fits
     */
    public Transfer restoreBackup(
            Backups.DataVolume volume, Backups.DataVolume source, Backups.Snapshot snapshot, Optional<String> node) {
        Transfer transfer = new Transfer(volume.app());
        api.send(
                "PUT",
                transfer.path + transfer.query + "&backupOf=" + Paths.value(source.app()),
                new Order(
                                "restore",
                                volume.id(),
                                volume.agentId(),
                                null,
                                null,
                                node.orElse(null),
                                null,
                                null,
                                new FromBackup(source.app(), source.origin(), snapshot.number()))
                        .json());
        return transfer;
    }

    /** Lets the users of a volume start with the files of a restored backup that has only some paths. */
    public Transfer accept(Volume volume) {
        return start("accept", volume, null, Optional.empty(), Optional.empty());
    }

    /**
     * Creates a named volume.
     *
     * @param name its full name, such as {@code /shop/uploads}
     * @param node its id or host; empty to let the masters choose
     * @param engine the volume of a container engine whose data it gets
     * @param archive whether the caller sends its content
     */
    public Transfer create(String name, Optional<String> node, Optional<String> engine, boolean archive) {
        return start(
                groupOf(name),
                new Order("create", name, null, null, null, node.orElse(null), engine.orElse(null), archive, null));
    }

    /** The group in the full name of a volume, or in the id of an app. */
    public static String groupOf(String name) {
        return name.substring(0, Math.max(1, name.lastIndexOf('/')));
    }

    /** Gives a volume this full name. Names that definitions still have for it keep working. */
    public void rename(Volume volume, String name) {
        api.send("PATCH", PATH + "?app=" + Paths.value(volume.app()), new Renaming(volume.id(), name).json());
    }

    /** The paths that an image declares as {@code VOLUME}s; empty while the agent is still pulling it. */
    public Optional<List<String>> ofImage(String agentId, String image) {
        return api.send(
                        "POST",
                        Images.path(agentId) + "/volumes",
                        new Images.Query(image, Optional.empty()).json(),
                        Images.DeclaredVolumes.class)
                .volumes();
    }

    /** Asks all nodes for a local volume of their engines, on behalf of a group that the caller may change. */
    public EngineVolumes findInEngines(String group, String name) {
        return api.get(PATH + "/engine?app=" + Paths.value(group) + "&name=" + Paths.value(name), EngineVolumes.class);
    }

    private Transfer start(
            String kind, Volume volume, @Nullable Boolean live, Optional<String> from, Optional<String> to) {
        return start(
                volume.app(),
                new Order(
                        kind,
                        volume.id(),
                        volume.agentId(),
                        live,
                        from.orElse(null),
                        to.orElse(null),
                        null,
                        null,
                        null));
    }

    private Transfer start(String owner, Order order) {
        Transfer transfer = new Transfer(owner);
        api.send("PUT", transfer.path + transfer.query, order.json());
        return transfer;
    }

    /** @throws ClientException with status 409 if it is in use */
    public void remove(Volume volume) {
        api.send(
                "DELETE",
                PATH + "?app=" + Paths.value(volume.app()) + "&id=" + Paths.value(volume.id()) + "&agentId="
                        + Paths.value(volume.agentId()),
                Json.MISSING);
    }
}
