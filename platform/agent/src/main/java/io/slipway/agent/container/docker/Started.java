package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What is known of a container once it has started.
 *
 * @param id in the engine
 * @param pid of its first process, as the engine sees it
 * @param address on its own network, if this machine reaches that; else empty
 * @param atGateway its address on the network of the gateway of {@code slipway up}; else empty
 * @param terminal whether its output comes from a terminal, as one stream
 */
record Started(String id, long pid, Instant at, String address, String atGateway, boolean terminal) {
    /** Blocks. */
    static Started of(JsonNode inspected, Instant now) {
        String address = "";
        String atGateway = "";
        for (Map.Entry<String, JsonNode> named :
                inspected.at("/NetworkSettings/Networks").properties()) {
            JsonNode network = named.getValue();
            if (named.getKey().startsWith(GatewayContainer.PREFIX)) {
                atGateway = network.path("IPAddress").asText("");
            } else if (isOwnAddress(network.path("Gateway").asText(""))) {
                address = network.path("IPAddress").asText("");
            }
        }
        return new Started(
                inspected.path("Id").asText(),
                inspected.at("/State/Pid").asLong(),
                now,
                address,
                atGateway,
                inspected.at("/Config/Tty").asBoolean());
    }

    /** The same with the address of the container whose network it uses. */
    Started on(Started holder) {
        return new Started(id, pid, at, holder.address, holder.atGateway, terminal);
    }

    /** Not so if the engine runs in a virtual machine, or without root. */
    private static boolean isOwnAddress(String address) {
        try {
            return !address.isEmpty() && NetworkInterface.getByInetAddress(InetAddress.getByName(address)) != null;
        } catch (IOException e) {
            return false;
        }
    }

    /** The process with this id, if it belongs to the container. The engine's ids may not be this machine's. Blocks. */
    Optional<ProcessHandle> process(long process) {
        try {
            return Files.readString(Path.of("/proc/" + process + "/cgroup")).contains(id)
                    ? ProcessHandle.of(process)
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** All its processes that this machine shows. Blocks. */
    List<Long> processIds() {
        return ProcessHandle.allProcesses()
                .map(ProcessHandle::pid)
                .filter(one -> process(one).isPresent())
                .toList();
    }

    ObjectNode toJson() {
        return Json.object()
                .put("id", id)
                .put("pid", pid)
                .put("at", at.toEpochMilli())
                .put("address", address)
                .put("atGateway", atGateway)
                .put("terminal", terminal);
    }

    static Started fromJson(JsonNode json) {
        return new Started(
                json.path("id").asText(),
                json.path("pid").asLong(),
                Instant.ofEpochMilli(json.path("at").asLong()),
                json.path("address").asText(),
                json.path("atGateway").asText(),
                json.path("terminal").asBoolean());
    }
}
