package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.runtime.id.Ids;
import java.math.BigDecimal;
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

        /** The id of its app or pod. */
        public String app() {
            return json.get("app").text("");
        }

        /** The index of its instance; empty for a folder that the masters have no record of. */
        public Optional<Long> instance() {
            return json.get("instance").number().map(BigDecimal::longValue);
        }

        /** Its path in an app, or its name in a pod. */
        public String path() {
            return json.get("path").text("");
        }

        /** {@code in-use}, {@code kept} or {@code orphan}. */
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

        /** Of its disk. */
        public Optional<Long> freeBytes() {
            return json.get("freeBytes").number().map(BigDecimal::longValue);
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

        private Transfer(Volume volume) {
            this.query = "?app=" + Paths.value(volume.app());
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

    private Transfer start(String kind, Volume volume, Json order) {
        Transfer transfer = new Transfer(volume);
        Json unused = api.send(
                "PUT",
                transfer.path + transfer.query,
                order.with("kind", kind).with("volume", volume.id()).with("agentId", volume.agentId()));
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
