package io.slipway.cli.ci;

import io.slipway.cli.terminal.Table;
import io.slipway.client.AgentPool;
import io.slipway.runtime.text.Format;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Formats the status of the pool. Pure. */
final class PoolReport {

    private PoolReport() {}

    static List<String> lines(AgentPool.Status status, Instant now, int width) {
        List<String> lines = new ArrayList<>();
        Table queue = new Table("QUEUED BUILD", "JOB", "LABEL", "WAITING", "REASON");
        boolean hasQueue = false;
        for (AgentPool.Controller controller : status.controllers()) {
            lines.add(controller(controller));
            for (AgentPool.QueuedBuild item : controller.queue()) {
                hasQueue = true;
                queue.row(
                        String.valueOf(item.id()),
                        item.job(),
                        item.label().orElse("(any)"),
                        Format.since(item.since().toString(), now),
                        reason(item));
            }
        }
        if (lines.isEmpty()) {
            lines.add("The pool has no controller: set JENKINS_CONTROLLERS in its options.");
        }
        if (hasQueue) {
            lines.add("");
            lines.addAll(queue.lines(width));
        }
        lines.add("");
        lines.addAll(templates(status, width));
        lines.add("");
        List<String> waitTimes = waitTimes(status.waits(), width);
        if (!waitTimes.isEmpty()) {
            lines.addAll(waitTimes);
            lines.add("");
        }
        List<String> broken = broken(status, now, width);
        if (!broken.isEmpty()) {
            lines.addAll(broken);
            lines.add("");
        }
        lines.add(agents(status.agents()));
        return lines;
    }

    private static String controller(AgentPool.Controller controller) {
        String name = "Controller " + controller.name();
        String url = controller.url().orElse("");
        if (!controller.contacted()) {
            return name + (url.isEmpty() ? "" : " at " + url) + ": not contacted yet";
        }
        int queued = controller.queue().size();
        return controller.reachable()
                ? name + " at " + url + ": "
                        + (queued == 0 ? "no waiting builds" : Format.count(queued, "build") + " in the queue")
                : name + " at " + url + " does not respond: "
                        + controller.problem().orElse("unknown reason");
    }

    /** The pool's own reason is more specific than that of the controller. */
    private static String reason(AgentPool.QueuedBuild item) {
        return item.reason().or(item::why).orElse("");
    }

    private static List<String> templates(AgentPool.Status status, int width) {
        Table table = new Table("TEMPLATE", "LABELS", "SIZE", "RUNNING", "MIN", "MAX", "PROBLEM");
        for (AgentPool.TemplateStatus used : status.templates()) {
            AgentPool.Template template = used.template();
            String name = template.name();
            table.row(
                    name,
                    String.join(" ", template.labels()),
                    Format.decimal(template.cpus()) + " CPU, " + Format.mebibytes((double) template.mem()),
                    String.valueOf(used.running()),
                    String.valueOf(template.minimum()),
                    String.valueOf(template.maximum()),
                    used.problem().orElse(""));
        }
        return table.lines(width);
    }

    /** How long recent builds of each label waited; empty if there were none. */
    private static List<String> waitTimes(Map<String, AgentPool.Waits> byLabel, int width) {
        Table table = new Table("LABEL", "BUILDS", "MEDIAN WAIT", "P95 WAIT");
        byLabel.forEach((label, figures) -> table.row(
                label,
                String.valueOf(figures.count()),
                Format.decimal(figures.p50Seconds()) + " s",
                Format.decimal(figures.p95Seconds()) + " s"));
        return byLabel.isEmpty() ? List.of() : table.lines(width);
    }

    /** Builds whose agent was lost: Jenkins only reports that it went offline. */
    private static List<String> broken(AgentPool.Status status, Instant now, int width) {
        Table table = new Table("BROKEN BUILD", "AGENT", "AGE", "REASON");
        for (AgentPool.BrokenAgent one : status.broken()) {
            table.row(
                    String.join(", ", one.builds()),
                    one.agent(),
                    Format.since(one.when().toString(), now),
                    one.why());
        }
        return status.broken().isEmpty() ? List.of() : table.lines(width);
    }

    private static String agents(List<AgentPool.Agent> agents) {
        Map<String, Integer> states = new TreeMap<>();
        agents.forEach(agent -> states.merge(agent.state(), 1, Integer::sum));
        return agents.isEmpty()
                ? "No agents are running. They start when a build needs them."
                : Format.count(agents.size(), "agent") + ": "
                        + String.join(
                                ", ",
                                states.entrySet().stream()
                                        .map(state -> state.getValue() + " " + state.getKey())
                                        .toList())
                        + ". 'slipway ci agents' lists them.";
    }
}
