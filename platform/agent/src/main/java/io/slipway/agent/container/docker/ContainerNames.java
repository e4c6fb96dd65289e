package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.agent.container.GroupNames;
import io.slipway.json.Json;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * Lets one container resolve the names of the cluster and of its group. One with the parameter {@code dns} is left as
 * it is. For one thread; blocks.
 */
final class ContainerNames {
    private final DockerSettings settings;
    private final Optional<SharedGateway> gateway;
    private final Optional<GroupNames> group;
    private final boolean needsAllPorts;
    private Optional<String> warning = Optional.empty();

    /** Creates a container, and returns the engine's answer. */
    interface Creation {
        JsonNode create() throws IOException;
    }

    ContainerNames(DockerSettings settings, Optional<SharedGateway> gateway, Map<String, String> variables) {
        this.settings = settings;
        this.gateway = gateway;
        this.group = GroupNames.of(variables);
        this.needsAllPorts = "true".equals(variables.get("MARATHON_APP_LABEL_SLIPWAY_ALL_PORTS"));
    }

    /** Changes a complete request, has the container created, and connects it to the gateway if there is one. */
    JsonNode create(ObjectNode request, Creation creation) throws IOException {
        ObjectNode host = request.withObject("/HostConfig");
        String network = host.path("NetworkMode").asText();
        if (network.matches("none|container:.*")
                || (host.has("Dns") && !host.get("Dns").equals(Json.texts(settings.nameServers())))) {
            return creation.create();
        }
        boolean own = !network.equals("host");
        Optional<SharedGateway.Running> running = running().filter(one -> own || one.servesHost());
        running.ifPresent(one -> host.putArray("Dns")
                .add(group.map(names -> one.server().nameServer(names.domain())).orElse(one.nameServer())));
        if (group.isPresent() && (running.isPresent() || !settings.nameServers().isEmpty())) {
            addGroup(request, group.get(), own);
        }
        JsonNode created = creation.create();
        if (own && running.isPresent()) {
            running.get().container().connect(created.path("Id").asText(), endpoint(host, running.get()));
        }
        return created;
    }

    private Optional<SharedGateway.Running> running() throws EngineException {
        try {
            return gateway.isEmpty() ? Optional.empty() : gateway.get().provide();
        } catch (EngineException e) {
            throw e;
        } catch (IOException e) {
            warning = Optional.of("it cannot resolve the names of the cluster, because their gateway does not start: "
                    + e.getMessage() + ". Correct that, and restart the app");
            return Optional.empty();
        }
    }

    private void addGroup(ObjectNode request, GroupNames names, boolean ownNetwork) throws IOException {
        ObjectNode host = request.withObject("/HostConfig");
        if (!host.has("Dns")) { // with search domains, an engine may drop the machine's servers on loopback
            host.set("Dns", Json.texts(settings.nameServers()));
        }
        if (!host.path("DnsOptions").toString().contains("ndots:")) {
            host.withArrayProperty("DnsOptions")
                    .add("ndots:" + names.ndots()); // with Docker's 0, musl searches no domain
        }
        if (host.has("DnsSearch")) {
            host.withArrayProperty("DnsSearch").add(names.domain());
            return;
        }
        host.set("DnsSearch", Json.texts(names.searched()));
        // A program can listen at this address and connect to it, also before it is healthy.
        // A name with a dot may be that of a server outside, as for the proxy /egress/api.example.com.
        names.own().stream()
                .filter(name -> !name.contains(".") && !name.equals("localhost"))
                .filter(name ->
                        ownNetwork && !name.equals(request.path("Hostname").asText()))
                .filter(name -> host.path("ExtraHosts")
                        .valueStream()
                        .noneMatch(line -> line.asText().startsWith(name + ":")))
                .forEach(name -> host.withArrayProperty("ExtraHosts").add(name + ":0.0.0.0"));
    }

    /** If the gateway cannot forward, the engine answers with the address of a container that needs all ports. */
    private ObjectNode endpoint(ObjectNode host, SharedGateway.Running running) {
        ObjectNode endpoint = Json.object();
        Optional<String> fault = running.server().fault();
        if (fault.isPresent() && group.isPresent() && !group.get().own().isEmpty()) {
            warning = Optional.of(
                    "its short names do not both lead to all ports and follow its health, because the gateway"
                            + " cannot use NAT with nftables: " + fault.get()
                            + ". Update the kernel of the engine's machine");
            if (needsAllPorts || !host.has("PortBindings")) {
                group.get()
                        .own()
                        .forEach(name -> endpoint.withArrayProperty("Aliases")
                                .add(name + "." + group.get().domain()));
            }
        }
        return endpoint;
    }

    /** Why the container got no names. */
    Optional<String> warning() {
        return warning;
    }
}
