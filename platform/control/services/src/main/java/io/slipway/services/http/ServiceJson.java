package io.slipway.services.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.client.ServiceReports;
import io.slipway.json.Json;
import io.slipway.marathonapi.FixedName;
import io.slipway.marathonapi.NameUse;
import io.slipway.marathonapi.PortRequest;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.VipLabel;
import io.slipway.services.plan.ServiceSpec;
import io.slipway.services.plan.ServiceState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
    static ServiceReports.Nodes status(ServiceSpec spec, ServiceState state, Map<Integer, String> lost) {
        return new ServiceReports.Nodes(
                state.app().substring(1),
                List.of(new ServiceReports.NodeType(
                        spec.pod(),
                        state.nodes().stream()
                                .map(node -> status(spec, node, lost))
                                .toList())));
    }

    /** The status of one node; with its place and health, which the SDK does not have. */
    static ServiceReports.NodeStatus status(ServiceSpec spec, ServiceState.Node node, Map<Integer, String> lost) {
        var task = new ServiceReports.TaskStatus(
                node.task(),
                taskName(spec, node.index()),
                node.status(),
                Optional.of(node.healthy()),
                node.host(),
                new TreeMap<>(node.ports()),
                lost.getOrDefault(node.index(), ""));
        return new ServiceReports.NodeStatus(spec.nodeName(node.index()), List.of(task));
    }

    static String taskName(ServiceSpec spec, int index) {
        return spec.nodeName(index) + "-" + TASK;
    }

    /** {@code {"pod":"kafka-0","tasks":["kafka-0-node"]}}. */
    static ObjectNode accepted(ServiceSpec spec, int index) {
        return Json.object().put("pod", spec.nodeName(index)).set("tasks", Json.texts(List.of(taskName(spec, index))));
    }

    /** Why no agent runs the waiting instances: in one text, and what each agent lacks. */
    static ServiceReports.Offers offers(ServiceState state) {
        return new ServiceReports.Offers(
                Math.max(0, state.target() - state.nodes().size()),
                state.whyWaiting(),
                PlanJson.blockers(state.blockers(), ""));
    }

    /** The names of all ports. */
    static ArrayNode endpoints(ServiceState state) {
        TreeSet<String> names = new TreeSet<>();
        state.nodes().forEach(node -> names.addAll(node.ports().keySet()));
        return Json.texts(names);
    }

    /** The addresses of a port; empty if no node has one of this name. */
    static Optional<ServiceReports.Endpoint> endpoint(ServiceState state, RunSpec app, String port) {
        List<String> addresses = new ArrayList<>();
        boolean known = false;
        for (ServiceState.Node node : state.nodes()) {
            Integer number = node.ports().get(port);
            known |= number != null;
            if (number != null && node.runs()) {
                addresses.add(node.host() + ":" + number);
            }
        }
        return known ? Optional.of(withNames(addresses, state, app, port)) : Optional.empty();
    }

    /** Adds the names of a port, and those of another one whose shared name is that of this port. */
    private static ServiceReports.Endpoint withNames(
            List<String> addresses, ServiceState state, RunSpec app, String endpoint) {
        List<String> shared = new ArrayList<>();
        Optional<FixedName> perNode = Optional.empty();
        for (PortRequest port : app.portRequests()) {
            List<FixedName> names = FixedName.in(port.labels()).stream()
                    .filter(name -> name.problem(app.id()).isEmpty())
                    .toList();
            if (!endpoint.equals(port.name())
                    && names.stream().noneMatch(name -> name.text().startsWith(endpoint + ":"))) {
                continue;
            }
            names.stream().filter(name -> !name.isPerInstance()).forEach(name -> shared.add(name.address(app.id(), 0)));
            Optional<FixedName> own =
                    names.stream().filter(FixedName::isPerInstance).findFirst();
            perNode = own.isPresent() ? own : perNode;
            for (NameUse use : NameUse.vipsOfPort(port.labels())) {
                VipLabel label = VipLabel.parse(use.text());
                shared.add(use.name().value()
                        + (label.isAddress() ? ":" : ".marathon.l4lb.thisdcos.directory:")
                        + label.port());
            }
        }
        return new ServiceReports.Endpoint(
                addresses,
                addresses,
                perNode.map(name -> state.indexes().stream()
                        .map(index -> name.address(app.id(), index))
                        .toList()),
                shared.stream().findFirst(),
                shared);
    }
}
