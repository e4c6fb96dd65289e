package io.slipway.universe.kafka.quorum;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * What a node's data says about the metadata quorum. Nodes tell each other.
 *
 * @param stage how far the node is
 * @param controllers the controllers that it knows, by id
 * @param history the number of its {@link History}
 */
public record QuorumState(Stage stage, List<Voter> controllers, long history) {
    /** Where nodes serve it, at their health port. */
    public static final String PATH = "/quorum";

    /** All transitions: EMPTY to FOUNDING or DYNAMIC or STATIC, FOUNDING to DYNAMIC, STATIC to DYNAMIC. */
    public enum Stage {
        /** It has no data. */
        EMPTY,
        /** It is ready to found a new quorum, and Kafka was never started with its data. */
        FOUNDING,
        /** It has data of a quorum whose members can change. */
        DYNAMIC,
        /** It has data of a quorum whose members are fixed by the settings of all nodes. */
        STATIC
    }

    /** Copies the list. */
    public QuorumState {
        controllers = List.copyOf(controllers);
    }

    /** That of a cluster that was never restored. */
    public QuorumState(Stage stage, List<Voter> controllers) {
        this(stage, controllers, 0);
    }

    /** As JSON, for other nodes. */
    public String json() {
        return Json.object()
                .with("stage", stage.name())
                .with("history", history)
                .with(
                        "controllers",
                        Json.texts(controllers.stream().map(Voter::toString).toList()))
                .toString();
    }

    /** Reads the result of {@link #json}; empty if it is something else. */
    static Optional<QuorumState> parse(byte[] text) {
        try {
            Json json = Json.parse(text);
            String name = json.get("stage").text("");
            List<Voter> controllers =
                    json.get("controllers").texts().stream().map(Voter::parse).toList();
            return Arrays.stream(Stage.values())
                    .filter(stage -> stage.name().equals(name))
                    .findFirst()
                    .map(stage -> new QuorumState(
                            stage, controllers, json.get("history").number(0)));
        } catch (JsonException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
