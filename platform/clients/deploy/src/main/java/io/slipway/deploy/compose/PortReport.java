package io.slipway.deploy.compose;

import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Task;
import io.slipway.compose.cluster.ClusterFacts;
import io.slipway.compose.group.PublishedPort;
import io.slipway.compose.group.Translation;
import io.slipway.deploy.Caller;
import io.slipway.deploy.watch.ServedRoutes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Says where the ports of a deployed Compose application are open. */
record PortReport(Caller caller, SlipwayClient client, ClusterFacts facts, Translation translation) {
    void print(Consumer<String> out) {
        boolean edgeIsDown = !facts.local()
                && !translation.published().stream().allMatch(PublishedPort::isAtNode)
                && !ClusterFacts.edgeServes(client);
        if (edgeIsDown) {
            caller.warn(
                    "the published ports cannot be reached, " + "because no instance of edge is running and healthy.");
        }
        Map<String, List<Task>> tasks = new HashMap<>();
        ServedRoutes routes = translation.published().stream().noneMatch(PublishedPort::isAtEdge)
                ? new ServedRoutes(List.of())
                : ServedRoutes.of(client);
        for (PublishedPort port : translation.published()) {
            String subject = "Port " + port.containerPort() + "/" + port.protocol() + " of " + port.app() + " is at ";
            if (port.isAtNode()) {
                String at = tasks.computeIfAbsent(port.app(), this::tasks).stream()
                        .map(task -> task.host() + ":" + port.port())
                        .collect(Collectors.joining(", "));
                out.accept(subject + (at.isEmpty() ? "port " + port.port() + " of its node" : at)
                        + ", and moves with its task.");
            } else if (port.isAtEdge() && routes.lacks(port.app(), isShared(port) ? port.host() : "", port.port())) {
                caller.warn(port.place() + ": edge does not serve " + port.address()
                        + ", so port " + port.containerPort() + " of " + port.app()
                        + " is not published; 'slipway app status " + port.app() + "' says why.");
            } else if (!edgeIsDown) {
                out.accept(subject + port.address() + ".");
            }
        }
        if (!facts.local()
                && facts.confined()
                && translation.published().stream().anyMatch(port -> !isShared(port))) {
            caller.note("Published ports are open to other teams too."
                    + (facts.allPorts() ? " The services of this file reach each other without 'ports'." : ""));
        }
        if (!facts.local()) {
            printUnpublished(tasks);
        }
    }

    /** Whether it is edge's port for HTTP or HTTPS, at which the host decides. */
    private boolean isShared(PublishedPort port) {
        return port.isAtEdge()
                && facts.edge()
                        .filter(edge -> port.port() == edge.httpPort() || port.port() == edge.httpsPort())
                        .isPresent();
    }

    private void printUnpublished(Map<String, List<Task>> tasks) {
        List<String> lines = translation.unpublished().stream()
                .flatMap(port -> tasks.computeIfAbsent(port.app(), this::tasks).stream()
                        .filter(task -> port.index() < task.ports().size())
                        .map(task -> "  " + port.containerPort() + "/" + port.protocol() + " of " + port.app() + " at "
                                + task.host() + ":" + task.ports().get(port.index())))
                .toList();
        if (!lines.isEmpty()) {
            caller.note("These ports are not published, but open at their nodes"
                    + (facts.allPorts() ? ":" : "; a deployment on the container network closes them:"));
            lines.forEach(caller::note);
        }
    }

    private List<Task> tasks(String app) {
        try {
            return client.apps().find(app).stream()
                    .flatMap(found -> found.tasks().stream())
                    .filter(Task::running)
                    .toList();
        } catch (ClientException e) {
            return List.of(); // the release is live, and a missing address must not make it fail
        }
    }
}
