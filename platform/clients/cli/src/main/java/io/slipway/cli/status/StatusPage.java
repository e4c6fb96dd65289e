package io.slipway.cli.status;

import io.slipway.cli.terminal.Terminal;
import io.slipway.client.Deployment;
import io.slipway.client.Job;
import io.slipway.client.Node;
import io.slipway.client.Overview;
import io.slipway.client.Pod;
import io.slipway.client.QueueEntry;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.UiLinks;
import io.slipway.runtime.text.Format;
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
 * @param jobs its jobs
 * @param problems what needs a person
 */
public record StatusPage(
        String url,
        String version,
        List<Node> nodes,
        Overview.Counts apps,
        List<Pod> pods,
        List<Deployment> deployments,
        List<QueueEntry> queue,
        List<Job> jobs,
        ProblemLines problems) {
    /** How many problems are listed. */
    private static final int PROBLEMS_SHOWN = 10;

    /** Copies the lists. */
    public StatusPage {
        nodes = List.copyOf(nodes);
        pods = List.copyOf(pods);
        deployments = List.copyOf(deployments);
        queue = List.copyOf(queue);
        jobs = List.copyOf(jobs);
    }

    /** Queries the cluster. */
    public static StatusPage of(SlipwayClient client, String url) {
        return new StatusPage(
                url,
                client.info().version(),
                client.nodes().list(),
                client.overview().counts().orElseThrow(),
                client.pods().list(),
                client.deployments().list(),
                client.queue().list(),
                client.jobs().list(),
                new ProblemLines(client.problems()));
    }

    /** Prints the page. */
    public void print(Terminal terminal, boolean json) {
        if (json) {
            terminal.json(problems.addTo(json()));
            return;
        }
        terminal.line("Slipway " + version + " at " + url);
        long active = nodes.stream().filter(Node::active).count();
        terminal.line("Nodes        " + active + " of " + nodes.size() + " active");
        terminal.line(
                "CPUs         " + Format.decimal(used("cpus")) + " of " + Format.decimal(total("cpus")) + " booked");
        terminal.line(
                "Memory       " + Format.mebibytes(used("mem")) + " of " + Format.mebibytes(total("mem")) + " booked");
        terminal.line("Apps         " + apps.apps() + ", " + Format.count(apps.tasksRunning(), "task") + " running");
        if (!pods.isEmpty()) {
            terminal.line("Pods         " + pods.size() + ", " + Format.count(podsRunning(), "instance") + " running");
        }
        terminal.line("Jobs         "
                + (jobs.isEmpty()
                        ? "none"
                        : jobs.size() + ", " + Format.count(activeRuns(), "run") + " active, " + failedJobs()
                                + " failed"));
        terminal.line("Deployments  " + (deployments.isEmpty() ? "none" : deployments.size() + " running"));
        long waiting = queue.stream().mapToLong(QueueEntry::count).sum();
        if (waiting > 0) {
            terminal.line("Waiting      " + Format.count(waiting, "instance") + "; 'slipway app list' says why");
        }
        problems.print(terminal, PROBLEMS_SHOWN);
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
                .with("apps", apps.apps())
                .with("tasksRunning", apps.tasksRunning())
                .with("pods", pods.size())
                .with("podInstancesRunning", podsRunning())
                .with("jobs", jobs.size())
                .with("jobRunsActive", activeRuns())
                .with("jobsFailed", failedJobs())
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

    private long activeRuns() {
        return jobs.stream().mapToLong(job -> job.activeRuns().size()).sum();
    }

    private long failedJobs() {
        return problems.all().stream()
                .filter(problem -> problem.kind().equals("job-failed"))
                .count();
    }

    private long podsRunning() {
        return pods.stream().mapToLong(Pod::running).sum();
    }
}
