package io.slipway.cli.status;

import io.slipway.cli.app.WaitReasons;
import io.slipway.cli.connection.UiLinks;
import io.slipway.cli.terminal.Format;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.App;
import io.slipway.client.Deployment;
import io.slipway.client.Node;
import io.slipway.client.Pod;
import io.slipway.client.QueueEntry;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import java.util.List;

/**
 * The state of the cluster on one page.
 *
 * @param url of the cluster
 * @param version of the cluster
 * @param nodes its agents
 * @param apps its apps
 * @param pods its pods
 * @param deployments the running deployments
 * @param queue the launch queue
 */
public record StatusPage(
        String url,
        String version,
        List<Node> nodes,
        List<App> apps,
        List<Pod> pods,
        List<Deployment> deployments,
        List<QueueEntry> queue) {
    /** How many waiting apps are listed. */
    private static final int WAITING_SHOWN = 10;

    /** Copies the lists. */
    public StatusPage {
        nodes = List.copyOf(nodes);
        apps = List.copyOf(apps);
        pods = List.copyOf(pods);
        deployments = List.copyOf(deployments);
        queue = List.copyOf(queue);
    }

    /** Queries the cluster. */
    public static StatusPage of(SlipwayClient client, String url) {
        return new StatusPage(
                url,
                client.info().version(),
                client.nodes().list(),
                client.apps().list(),
                client.pods().list(),
                client.deployments().list(),
                client.queue().list());
    }

    /** Prints the page. */
    public void print(Terminal terminal, boolean json) {
        if (json) {
            terminal.json(json());
            return;
        }
        terminal.line("Slipway " + version + " at " + url);
        long active = nodes.stream().filter(Node::active).count();
        terminal.line("Nodes        " + active + " of " + nodes.size() + " active");
        terminal.line(
                "CPUs         " + Format.decimal(used("cpus")) + " of " + Format.decimal(total("cpus")) + " used");
        terminal.line(
                "Memory       " + Format.mebibytes(used("mem")) + " of " + Format.mebibytes(total("mem")) + " used");
        terminal.line("Apps         " + apps.size() + ", " + Format.count(running(), "task") + " running");
        if (!pods.isEmpty()) {
            terminal.line("Pods         " + pods.size() + ", " + Format.count(podsRunning(), "instance") + " running");
        }
        terminal.line("Deployments  " + (deployments.isEmpty() ? "none" : deployments.size() + " running"));
        List<QueueEntry> waiting =
                queue.stream().filter(entry -> entry.count() > 0).toList();
        for (QueueEntry entry : waiting.subList(0, Math.min(WAITING_SHOWN, waiting.size()))) {
            terminal.line("Waiting      " + entry.appId() + ", " + Format.count(entry.count(), "instance") + ": "
                    + WaitReasons.of(entry).get(0));
        }
        if (waiting.size() > WAITING_SHOWN) {
            terminal.line("             and " + (waiting.size() - WAITING_SHOWN) + " more: 'slipway app list'");
        }
        apps.stream()
                .filter(app -> app.unhealthy() > 0)
                .forEach(app ->
                        terminal.line("Unhealthy    " + app.id() + ": see 'slipway app status " + app.id() + "'"));
        terminal.line("More         " + UiLinks.dashboard(url));
    }

    private Json json() {
        return Json.object()
                .with("url", url)
                .with("version", version)
                .with(
                        "nodes",
                        Json.object()
                                .with("total", nodes.size())
                                .with(
                                        "active",
                                        nodes.stream().filter(Node::active).count()))
                .with("cpus", use("cpus"))
                .with("memMib", use("mem"))
                .with("apps", apps.size())
                .with("tasksRunning", running())
                .with("pods", pods.size())
                .with("podInstancesRunning", podsRunning())
                .with(
                        "deployments",
                        Json.array(deployments.stream().map(Deployment::json).toList()))
                .with("queue", Json.array(queue.stream().map(QueueEntry::json).toList()));
    }

    private Json use(String resource) {
        return Json.object()
                .with("used", Json.of(java.math.BigDecimal.valueOf(used(resource))))
                .with("total", Json.of(java.math.BigDecimal.valueOf(total(resource))));
    }

    private double used(String resource) {
        return nodes.stream().mapToDouble(node -> node.used(resource)).sum();
    }

    private double total(String resource) {
        return nodes.stream().mapToDouble(node -> node.total(resource)).sum();
    }

    private long podsRunning() {
        return pods.stream().mapToLong(Pod::running).sum();
    }

    private long running() {
        return apps.stream().mapToLong(App::running).sum();
    }
}
