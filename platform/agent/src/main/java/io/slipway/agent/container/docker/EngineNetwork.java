package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.agent.TaskNetworks;
import java.util.Optional;

/** Puts containers on the engine's part of the container network, and creates that. Thread-safe; blocks. */
record EngineNetwork(Engine engine, TaskNetworks cluster) {
    private static final String DCOS = "dcos";
    private static final String PATH = "/networks/" + TaskNetworks.NETWORK;
    private static final String OPTION = "com.docker.network.";
    /** From this version on, Docker drops routed packets to ports that are not published. */
    private static final int PROTECTING = 28;

    /**
     * Gives a request the address of its task. Without one, the network of DC/OS is the engine's bridge. A network of
     * that name that an operator has created stays in use.
     */
    void choose(ObjectNode request, ContainerId task) throws EngineException {
        String asked = request.at("/HostConfig/NetworkMode").asText();
        if (!TaskNetworks.replaces(asked)
                || (asked.equals(DCOS) && engine.find("/networks/" + DCOS).isPresent())) {
            return;
        }
        Optional<TaskNetworks.Lease> lease = cluster.lease(task);
        if (lease.isPresent()) {
            provide(lease.get());
            request.withObject("/HostConfig").put("NetworkMode", TaskNetworks.NETWORK);
            request.putObject("NetworkingConfig")
                    .withObject("/EndpointsConfig/" + TaskNetworks.NETWORK + "/IPAMConfig")
                    .put("IPv4Address", lease.get().address());
        } else if (asked.equals(DCOS)) {
            request.withObject("/HostConfig").put("NetworkMode", "bridge");
        }
    }

    /** It asks each time, because 'docker system prune' removes a network without containers. */
    private synchronized void provide(TaskNetworks.Lease lease) throws EngineException {
        Optional<JsonNode> found = engine.find(PATH);
        if (found.isPresent()
                && found.get().at("/IPAM/Config/0/Subnet").asText().equals(lease.subnet())
                && (isUnprotected(found.get()) || !found.get().has("EnableIPv4") || !protects())) {
            return;
        }
        if (found.isPresent()) {
            if (!found.get().path("Containers").isEmpty()
                    || !found.get().path("Labels").has(TaskNetworks.BRIDGE)) {
                throw new EngineException(
                        409,
                        "the engine's network " + TaskNetworks.NETWORK + " is not for the subnet " + lease.subnet()
                                + ", or is from a Docker before " + PROTECTING
                                + "; drain the node, and run 'docker network rm " + TaskNetworks.NETWORK + "' there",
                        null);
            }
            JsonNode _ = engine.send(Engine.Call.of("DELETE", PATH));
        }
        ObjectNode network = Json.object()
                .put("Name", TaskNetworks.NETWORK)
                .put("Driver", "bridge")
                .put("CheckDuplicate", true)
                .put("EnableIPv6", false);
        network.putObject("Labels").put(TaskNetworks.BRIDGE, "true");
        network.putObject("IPAM")
                .putArray("Config")
                .addObject()
                .put("Subnet", lease.subnet())
                .put("Gateway", lease.subnet().replace(".0/24", ".1"));
        ObjectNode options = network.putObject("Options")
                .put(OPTION + "bridge.name", TaskNetworks.BRIDGE)
                .put(OPTION + "driver.mtu", String.valueOf(lease.mtu()));
        if (protects()) {
            options.put(OPTION + "bridge.gateway_mode_ipv4", "nat-unprotected");
        }
        JsonNode _ = engine.send(Engine.Call.post("/networks/create", network));
    }

    private static boolean isUnprotected(JsonNode network) {
        return network.path("Options").has(OPTION + "bridge.gateway_mode_ipv4");
    }

    private boolean protects() throws EngineException {
        return Integer.parseInt(
                        "0" + engine.get("/version").path("Version").asText().replaceFirst("\\D.*", ""))
                >= PROTECTING;
    }
}
