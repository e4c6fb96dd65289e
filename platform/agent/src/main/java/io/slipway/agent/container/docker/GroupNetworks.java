package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.agent.container.ImageSpec;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.ContainerInfo.Network;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The networks that the tasks of a group share. Each belongs to a holder: a container that does nothing, has the
 * address and the ports, and exists as long as a task of the group has a container. Its id follows from the group, so
 * nothing about it is stored. Thread-safe.
 */
final class GroupNetworks {
    private static final Logger LOG = LoggerFactory.getLogger(GroupNetworks.class);

    private final EngineNetwork network;
    private final Engine engine;
    /** The holder of each container that has one. */
    private final Map<ContainerId, ContainerId> holders = new ConcurrentHashMap<>();

    GroupNetworks(Engine engine, EngineNetwork network) {
        this.network = network;
        this.engine = engine;
    }

    /** Whether it is not on the network of the host. */
    static boolean hasOwnNetwork(ImageSpec image) {
        Network network = image.container().network();
        return network != null && network.mode() != Network.Mode.HOST;
    }

    /** Empty for a task that shares neither a network nor an IPC namespace with its group. */
    static Optional<ContainerId> holderOf(ImageSpec image) {
        String group = image.group();
        return group == null || !(hasOwnNetwork(image) || KernelSettings.sharesHolder(image))
                ? Optional.empty()
                : Optional.of(
                        new ContainerId("group-" + UUID.nameUUIDFromBytes(group.getBytes(StandardCharsets.UTF_8))));
    }

    /** See {@link EngineNetwork#choose}. */
    void choose(ObjectNode request, ContainerId task) throws EngineException {
        network.choose(request, task);
    }

    /** Notes that a container uses a holder, until {@link #leave}. */
    void use(ContainerId container, ContainerId holder) {
        holders.put(container, holder);
    }

    boolean isUsed(ContainerId holder) {
        return holders.containsValue(holder);
    }

    /**
     * Starts a holder that is in {@link #use}, unless it runs. Blocks.
     *
     * @param request creates it
     * @return what the engine says about it
     */
    synchronized JsonNode provide(ContainerId holder, ObjectNode request, ContainerNames names) throws IOException {
        String name = ContainerRequest.name(holder);
        Optional<JsonNode> found = engine.find("/containers/" + name + "/json");
        if (found.isPresent() && found.get().at("/State/Running").asBoolean()) {
            return found.get();
        }
        if (found.isPresent() && found.get().at("/State/Status").asText().equals("exited")) {
            throw new EngineException(0, "the container that holds the network of its pod has ended", null);
        }
        if (found.isEmpty()) {
            PauseImage.provide(engine);
            choose(
                    request,
                    holders.entrySet().stream()
                            .filter(user -> user.getValue().equals(holder))
                            .map(Map.Entry::getKey)
                            .findFirst()
                            .orElse(holder));
            JsonNode unused = names.create(
                    request,
                    () -> engine.send(Engine.Call.post("/containers/create?name=" + Engine.encode(name), request)));
        }
        JsonNode unused = engine.send(Engine.Call.of("POST", "/containers/" + name + "/start"));
        return engine.get("/containers/" + name + "/json");
    }

    /** Removes the holder after its last container. If the engine is away, it is an orphan then. Blocks. */
    void leave(ContainerId container) {
        ContainerId holder = holders.remove(container);
        if (holder != null) {
            removeUnlessUsed(holder);
        }
    }

    private synchronized void removeUnlessUsed(ContainerId holder) {
        try {
            if (!isUsed(holder)) {
                engine.remove(ContainerRequest.name(holder));
            }
        } catch (EngineException e) {
            LOG.debug("cannot remove container {} now", holder, e);
        }
    }
}
