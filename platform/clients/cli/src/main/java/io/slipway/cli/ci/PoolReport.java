package io.slipway.cli.ci;

import io.slipway.cli.terminal.Table;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Formats the status of the pool. Pure. */
final class PoolReport {
    private static final String NONE = "-";

    private PoolReport() {}

    static List<String> lines(Json status, Instant now) {
        List<String> lines = new ArrayList<>();
        Table queue = new Table("QUEUED BUILD", "JOB", "LABEL", "WAITING", "REASON");
        boolean hasQueue = false;
        for (Json controller : status.get("controllers").items()) {
            lines.add(controller(controller));
            for (Json item : controller.get("queue").items()) {
                hasQueue = true;
                queue.row(
                        item.get("id").number().map(BigDecimal::toPlainString).orElse(NONE),
                        item.get("job").text(""),
                        item.get("label").text("(any)"),
                        Format.since(item.get("since").text(""), now),
                        reason(item));
            }
        }
        if (lines.isEmpty()) {
            lines.add("The pool has no controller: set JENKINS_CONTROLLERS in its options.");
        }
        if (hasQueue) {
            lines.add("");
            lines.addAll(queue.lines());
        }
        lines.add("");
        lines.addAll(templates(status));
        lines.add("");
        List<String> waitTimes = waitTimes(status.get("waits"));
        if (!waitTimes.isEmpty()) {
            lines.addAll(waitTimes);
            lines.add("");
        }
        List<String> broken = broken(status, now);
        if (!broken.isEmpty()) {
            lines.addAll(broken);
            lines.add("");
        }
        lines.add(agents(status.get("agents").items()));
        return lines;
    }

    private static String controller(Json controller) {
        String name = "Controller " + controller.get("name").text("?");
        String url = controller.get("url").text("");
        if (!controller.get("contacted").flag(true)) { // earlier pools do not have the field
            return name + (url.isEmpty() ? "" : " at " + url) + ": not contacted yet";
        }
        int queued = controller.get("queue").items().size();
        return controller.get("reachable").flag(false)
                ? name + " at " + url + ": "
                        + (queued == 0 ? "no waiting builds" : Format.count(queued, "build") + " in the queue")
                : name + " at " + url + " does not respond: "
                        + controller.get("problem").text("unknown reason");
    }

    /** The pool's own reason is more specific than that of the controller. */
    private static String reason(Json item) {
        return item.get("reason").text(item.get("why").text(""));
    }

    private static List<String> templates(Json status) {
        Table table = new Table("TEMPLATE", "LABELS", "SIZE", "RUNNING", "MIN", "MAX", "PROBLEM");
        for (Json template : status.get("templates").items()) {
            String name = template.get("name").text("");
            table.row(
                    name,
                    String.join(" ", template.get("labels").texts()),
                    Format.decimal(template.get("cpus").decimal(0)) + " CPU, "
                            + Format.mebibytes(template.get("mem").decimal(0)),
                    number(template, "running"),
                    number(template, "minimum"),
                    number(template, "maximum"),
                    template.get("problem").text(""));
        }
        return table.lines();
    }

    private static String number(Json json, String field) {
        return String.valueOf(json.get(field).number(0));
    }

    /** How long recent builds of each label waited; empty if there were none. */
    private static List<String> waitTimes(Json byLabel) {
        Table table = new Table("LABEL", "BUILDS", "MEDIAN WAIT", "P95 WAIT");
        byLabel.fields()
                .forEach((label, figures) -> table.row(
                        label,
                        number(figures, "count"),
                        Format.decimal(figures.get("p50_seconds").decimal(0)) + " s",
                        Format.decimal(figures.get("p95_seconds").decimal(0)) + " s"));
        return byLabel.fields().isEmpty() ? List.of() : table.lines();
    }

    /** Builds whose agent was lost: Jenkins only reports that it went offline. */
    private static List<String> broken(Json status, Instant now) {
        Table table = new Table("BROKEN BUILD", "AGENT", "AGE", "REASON");
        for (Json one : status.get("broken").items()) {
            table.row(
                    String.join(", ", one.get("builds").texts()),
                    one.get("agent").text(""),
                    Format.since(one.get("when").text(""), now),
                    one.get("why").text(""));
        }
        return status.get("broken").items().isEmpty() ? List.of() : table.lines();
    }

    private static String agents(List<Json> agents) {
        Map<String, Integer> states = new TreeMap<>();
        agents.forEach(agent -> states.merge(agent.get("state").text("?"), 1, Integer::sum));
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
