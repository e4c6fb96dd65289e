package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.runtime.id.Ids;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The persistent volumes of apps and pods: {@code /slipway/v1/volumes}. Thread-safe. */
public final class Volumes {
    private static final String PATH = "/slipway/v1/volumes";

    private final ApiClient api;

    Volumes(ApiClient api) {
        this.api = api;
    }

    /** The volumes that the caller sees. */
    public record Listing(Json json) {
        public List<Volume> volumes() {
            return json.get("volumes").items().stream().map(Volume::new).toList();
        }

        /** Those that have not ended. */
        public List<Progress> transfers() {
            return json.get("transfers").items().stream().map(Progress::new).toList();
        }

        /** About the nodes that could not be asked. */
        public List<String> warnings() {
            return json.get("warnings").texts();
        }
    }

    /** A folder with data on a node. */
    public record Volume(Json json) {
        public String id() {
            return json.get("id").text("");
        }

        /** The id of its app or pod; for a volume that no instance owns, of its group. */
        public String app() {
            return json.get("app").text("");
        }

        /** The index of its instance; empty if no instance owns it. */
        public Optional<Long> instance() {
            return json.get("instance").number().map(BigDecimal::longValue);
        }

        /** Its path in an app, or its name in a pod. */
        public String path() {
            return json.get("path").text("");
        }

        /** {@code in-use}, {@code kept}, {@code orphan} or {@code lost}. */
        public String state() {
            return json.get("state").text("");
        }

        /** Why it is in that state, or what is wrong with it; may be empty. */
        public String note() {
            return json.get("note").text("");
        }

        public String agentId() {
            return json.get("agentId").text("");
        }

        public String host() {
            return json.get("host").text("");
        }

        /** On its node; empty if that has not answered. */
        public String folder() {
            return json.get("folder").text("");
        }

        /** Empty if no task uses it now. */
        public String task() {
            return json.get("task").text("");
        }

        /** Empty if no definition has it. */
        public Optional<Long> sizeMb() {
            return json.get("sizeMb").number().map(BigDecimal::longValue);
        }

        /** Empty if it has not been measured. */
        public Optional<Long> usedBytes() {
            return json.get("usedBytes").number().map(BigDecimal::longValue);
        }

        /** {@code persistent} for that of an instance, {@code named}, {@code engine} or {@code host}. */
        public String kind() {
            return json.get("kind").text("persistent");
        }

        /** Its full name, such as {@code /shop/uploads}, and then earlier ones that still work; may be empty. */
        public List<String> names() {
            return json.get("names").texts();
        }

        /** Its name, or else its id. */
        public String title() {
            return names().stream().findFirst().orElse(id());
        }

        /** The paths of the apps, pods and jobs that mount it. */
        public List<String> users() {
            return json.get("users").texts();
        }

        /** The volume of the container engine that has its data; empty for a folder of the agent. */
        public Optional<String> engine() {
            return json.get("engine").text();
        }

        /** Whether the masters know it. */
        public boolean isRecorded() {
            return json.get("recorded").flag(instance().isPresent());
        }

        /** When its last good backup was taken. */
        public Optional<Instant> lastBackup() {
            return json.get("lastBackup").text().map(Instant::parse);
        }

        /** Of its disk. */
        public Optional<Long> freeBytes() {
            return json.get("freeBytes").number().map(BigDecimal::longValue);
        }
    }

    /** A local volume of a node's container engine. */
    public record EngineVolume(Json json) {
        /** Its name in the engine. */
        public String name() {
            return json.get("name").text("");
        }

        /** The id of its node. */
        public String agentId() {
            return json.get("agentId").text("");
        }

        /** The host of its node. */
        public String host() {
            return json.get("host").text("");
        }

        /** The names of the running containers that mount it. */
        public List<String> containers() {
            return json.get("containers").texts();
        }

        /** The id under which the masters know it, if they do. */
        public Optional<String> volume() {
            return json.get("volume").text();
        }
    }

    /** The result of {@link #findInEngines}. */
    public record EngineVolumes(Json json) {
        /** One for each engine that has it. */
        public List<EngineVolume> volumes() {
            return json.get("volumes").items().stream().map(EngineVolume::new).toList();
        }

        /** About the nodes that could not be asked. */
        public List<String> warnings() {
            return json.get("warnings").texts();
        }
    }

    /** How far a transfer is. */
    public record Progress(Json json) {
        /** {@code backup}, {@code restore} or {@code move}. */
        public String kind() {
            return json.get("kind").text("");
        }

        public String volume() {
            return json.get("volume").text("");
        }

        /** {@code running}, {@code open} while it waits for the client, {@code done} or {@code failed}. */
        public String state() {
            return json.get("state").text("");
        }

        /** The present step; at the end a warning or the cause of the failure. */
        public String message() {
            return json.get("message").text("");
        }

        /** Of the compressed archive. */
        public long bytes() {
            return json.get("bytes").number(0);
        }
    }

    /** A backup, restore or move that the leader carries out. It ends with that leader. */
    public final class Transfer {
        private final String path = PATH + "/transfers/" + Ids.secure().uuid();
        private final String query;

        private Transfer(String owner) {
            this.query = "?app=" + Paths.value(owner);
        }

        public Progress progress() {
            return new Progress(api.get(path + query));
        }

        /** The tar.gz, once the state is {@code open}: the output of a backup, or the input of a restore. */
        public TaskCommand archive() {
            return new TaskCommand(api, path + "/data" + query);
        }

        /** Ends it, unless it has taken effect. A stopped instance starts again. */
        public void cancel() {
            Json unused = api.send("DELETE", path + query, Json.MISSING);
        }
    }

    /**
     * @param path of an app, a pod or a group; {@code /} for all
     * @param usage whether to measure them, which can take some seconds
     */
    public Listing list(String path, boolean usage) {
        return new Listing(api.get(PATH + "?app=" + Paths.value(path) + "&usage=" + usage));
    }

    /** @param live whether its instance keeps running, so that the archive may be inconsistent */
    public Transfer backup(Volume volume, boolean live) {
        return start("backup", volume, Json.object().with("live", live));
    }

    /** @param from another volume of the same app; empty to send an archive */
    public Transfer restore(Volume volume, Optional<Volume> from) {
        return start(
                "restore",
                volume,
                from.map(other -> Json.object().with("from", other.id())).orElse(Json.object()));
    }

    /**
     * Moves the instance of this volume with all its volumes, which get new ids.
     *
     * @param node its id or host; empty for any other that fits
     */
    public Transfer move(Volume volume, Optional<String> node) {
        return start(
                "move", volume, node.map(name -> Json.object().with("to", name)).orElse(Json.object()));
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
        Json unused = api.send(
                "PUT",
                transfer.path + transfer.query + "&backupOf=" + Paths.value(source.app()),
                Json.object()
                        .with("kind", "restore")
                        .with("volume", volume.id())
                        .with("agentId", volume.agentId())
                        .with("to", node.map(Json::of).orElse(Json.MISSING))
                        .with(
                                "backup",
                                Json.object()
                                        .with("app", source.app())
                                        .with("origin", source.origin())
                                        .with("number", snapshot.number())));
        return transfer;
    }

    /** Lets the users of a volume start with the files of a restored backup that has only some paths. */
    public Transfer accept(Volume volume) {
        return start("accept", volume, Json.object());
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
                Json.object()
                        .with("kind", "create")
                        .with("volume", name)
                        .with("to", node.map(Json::of).orElse(Json.MISSING))
                        .with("engine", engine.map(Json::of).orElse(Json.MISSING))
                        .with("archive", archive));
    }

    /** The group in the full name of a volume, or in the id of an app. */
    public static String groupOf(String name) {
        return name.substring(0, Math.max(1, name.lastIndexOf('/')));
    }

    /** Gives a volume this full name. Names that definitions still have for it keep working. */
    public void rename(Volume volume, String name) {
        Json unused = api.send(
                "PATCH",
                PATH + "?app=" + Paths.value(volume.app()),
                Json.object().with("id", volume.id()).with("name", name));
    }

    /** The paths that an image declares as {@code VOLUME}s; empty while the agent is still pulling it. */
    public Optional<List<String>> ofImage(String agentId, String image) {
        Json answer = api.send(
                "POST",
                "/agent/" + Paths.segment(agentId) + "/images/volumes",
                Json.object().with("image", image));
        return Optional.of(answer.get("volumes"))
                .filter(found -> !found.isMissing())
                .map(Json::texts);
    }

    /** Asks all nodes for a local volume of their engines, on behalf of a group that the caller may change. */
    public EngineVolumes findInEngines(String group, String name) {
        return new EngineVolumes(api.get(PATH + "/engine?app=" + Paths.value(group) + "&name=" + Paths.value(name)));
    }

    private Transfer start(String kind, Volume volume, Json order) {
        return start(
                volume.app(),
                order.with("kind", kind).with("volume", volume.id()).with("agentId", volume.agentId()));
    }

    private Transfer start(String owner, Json order) {
        Transfer transfer = new Transfer(owner);
        Json unused = api.send("PUT", transfer.path + transfer.query, order);
        return transfer;
    }

    /** @throws ClientException with status 409 if it is in use */
    public void remove(Volume volume) {
        Json unused = api.send(
                "DELETE",
                PATH + "?app=" + Paths.value(volume.app()) + "&id=" + Paths.value(volume.id()) + "&agentId="
                        + Paths.value(volume.agentId()),
                Json.MISSING);
    }
}
