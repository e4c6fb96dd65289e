package io.slipway.master.http;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpRequest;
import io.slipway.mesosapi.agent.AgentInfo;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The addresses of agents, for the {@code url} in Mesos' offers. An agent in another process has the address that it
 * registers from; the others are served on the master's port. Thread-safe.
 */
public final class AgentUrls {
    /** The path that libprocess gives to its first agent. */
    private static final String PATH = "/slave(1)";

    private final Map<String, Place> byHost = new ConcurrentHashMap<>();

    private record Place(String scheme, String ip, int port) {}

    /** Stores the address of an agent that registers. */
    void learn(AgentInfo agent, HttpRequest request) {
        String scheme = request.peer().isPresent() ? "https" : "http";
        byHost.put(agent.hostname(), new Place(scheme, request.remoteAddress(), agent.port()));
    }

    /** Mesos' {@code URL} of an agent. */
    ObjectNode of(String hostname, Endpoint master) {
        Place place = byHost.getOrDefault(hostname, new Place("http", MasterInfoJson.ip(hostname), master.port()));
        ObjectNode url = JsonNodeFactory.instance.objectNode().put("scheme", place.scheme);
        url.putObject("address").put("hostname", hostname).put("ip", place.ip).put("port", place.port);
        return url.put("path", PATH);
    }
}
