package io.slipway.services.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.marathonapi.FixedName;
import io.slipway.marathonapi.NameUse;
import io.slipway.marathonapi.PortRequest;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.VipLabel;
import io.slipway.services.plan.ServiceSpec;
import io.slipway.services.plan.ServiceState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/** The JSON of the nodes and endpoints of a service, as in the API of the DC/OS service SDK. */
final class ServiceJson {
    /** The name of the only task of a node. */
    static final String TASK = "node";

    private ServiceJson() {}

    /** {@code ["kafka-0","kafka-1"]}. */
    static ArrayNode names(ServiceSpec spec, ServiceState state) {
        return Json.texts(
                state.nodes().stream().map(node -> spec.nodeName(node.index())).toList());
    }

    /** @param lost why nodes are not replaced whose agents are unreachable, by index */
    static ObjectNode status(ServiceSpec spec, ServiceState state, Map<Integer, String> lost) {
        ObjectNode json = Json.object().put("service", state.app().substring(1));
        ObjectNode pod = json.putArray("pods").addObject().put("name", spec.pod());
        ArrayNode instances = pod.putArray("instances");
        state.nodes().forEach(node -> instances.add(status(spec, node, lost)));
        return json;
    }

    /** The status of one node; with its place and health, which the SDK does not have. */
    static ObjectNode status(ServiceSpec spec, ServiceState.Node node, Map<Integer, String> lost) {
        ObjectNode json = Json.object().put("name", spec.nodeName(node.index()));
        ObjectNode task = json.putArray("tasks").addObject();
        task.put("id", node.task())
                .put("name", taskName(spec, node.index()))
                .put("status", node.status())
                .put("healthy", node.healthy())
                .put("host", node.host())
                .set("ports", ports(node));
        String reason = lost.get(node.index());
        if (reason != null) {
            task.put("reason", reason);
        }
        return json;
    }

    private static ObjectNode ports(ServiceState.Node node) {
        ObjectNode ports = Json.object();
        node.ports().entrySet().stream()
                .sorted(Comparator.comparing(entry -> entry.getKey()))
                .forEach(port -> ports.put(port.getKey(), port.getValue()));
        return ports;
    }

    static String taskName(ServiceSpec spec, int index) {
        return spec.nodeName(index) + "-" + TASK;
    }

    /** {@code {"pod":"kafka-0","tasks":["kafka-0-node"]}}. */
    static ObjectNode accepted(ServiceSpec spec, int index) {
        return Json.object().put("pod", spec.nodeName(index)).set("tasks", Json.texts(List.of(taskName(spec, index))));
    }

    /** Why no agent runs the waiting instances: in one text, and what each agent lacks. */
    static ObjectNode offers(ServiceState state) {
        ObjectNode json = Json.object()
                .put("missing", Math.max(0, state.target() - state.nodes().size()))
                .put("reason", state.whyWaiting());
        json.set("blockedBy", Json.array(state.blockers(), PlanJson::write));
        return json;
    }

    /** The names of all ports. */
    static ArrayNode endpoints(ServiceState state) {
        TreeSet<String> names = new TreeSet<>();
        state.nodes().forEach(node -> names.addAll(node.ports().keySet()));
        return Json.texts(names);
    }

    /** The addresses of a port; empty if no node has one of this name. */
    static Optional<JsonNode> endpoint(ServiceState state, RunSpec app, String port) {
        List<String> addresses = new ArrayList<>();
        boolean known = false;
        for (ServiceState.Node node : state.nodes()) {
            Integer number = node.ports().get(port);
            known |= number != null;
            if (number != null && node.runs()) {
                addresses.add(node.host() + ":" + number);
            }
        }
        ObjectNode json = Json.object();
        json.set("address", Json.texts(addresses));
        json.set("dns", Json.texts(addresses));
        addNames(json, state, app, port);
        return known ? Optional.of(json) : Optional.empty();
    }

    /** The names of a port, and those of another one whose shared name is that of this port. */
    private static void addNames(ObjectNode json, ServiceState state, RunSpec app, String endpoint) {
        List<String> shared = new ArrayList<>();
        for (PortRequest port : app.portRequests()) {
            List<FixedName> names = FixedName.in(port.labels()).stream()
                    .filter(name -> name.problem(app.id()).isEmpty())
                    .toList();
            if (!endpoint.equals(port.name())
                    && names.stream().noneMatch(name -> name.text().startsWith(endpoint + ":"))) {
                continue;
            }
            names.stream().filter(name -> !name.isPerInstance()).forEach(name -> shared.add(name.address(app.id(), 0)));
            names.stream()
                    .filter(FixedName::isPerInstance)
                    .findFirst()
                    .ifPresent(name -> json.set(
                            "names",
                            Json.texts(state.indexes().stream()
                                    .map(index -> name.address(app.id(), index))
                                    .toList())));
            for (NameUse use : NameUse.vipsOfPort(port.labels())) {
                VipLabel label = VipLabel.parse(use.text());
                shared.add(use.name().value()
                        + (label.isAddress() ? ":" : ".marathon.l4lb.thisdcos.directory:")
                        + label.port());
            }
        }
        if (!shared.isEmpty()) {
            json.put("vip", shared.get(0)).set("vips", Json.texts(shared));
        }
    }
}
