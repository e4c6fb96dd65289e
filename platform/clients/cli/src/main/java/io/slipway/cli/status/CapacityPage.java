package io.slipway.cli.status;

import io.slipway.cli.terminal.Table;
import io.slipway.client.Capacity;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** The text of {@code slipway capacity}. Pure; used once. */
final class CapacityPage {
    private static final int WIDE_BAR = 30;
    private static final int BAR = 10;

    private final Capacity.Report report;
    private final int rows;
    private final int width;
    private final List<String> lines = new ArrayList<>();

    /** @param rows the most of each table */
    CapacityPage(Capacity.Report report, int rows, int width) {
        this.report = report;
        this.rows = rows;
        this.width = width;
    }

    /** @param largest whether the node to do without is the largest */
    List<String> lines(Duration observed, boolean largest) {
        Capacity.Load cluster = report.cluster();
        lines.add("CPUs    " + total(cluster, "cpus"));
        lines.add("Memory  " + total(cluster, "mem"));
        lines.add("        # used (average of 5 min), = booked but idle, . free");
        if (cluster.unmeasured() > 0) {
            lines.add("Not measured: " + Format.count(cluster.unmeasured(), "task")
                    + ", new or on nodes that do not report.");
        }
        List<Capacity.Load> nodes = report.nodes().stream()
                .sorted(Comparator.comparing(node -> node.status().equals("active")))
                .toList();
        table(
                loads("NODE", "LENT"),
                nodes,
                node -> cells(
                        name(node.id(), node.host()) + (node.status().equals("active") ? "" : ", " + node.status()),
                        node,
                        node));
        table(loads("TEAM", "BORROWED"), report.teams(), team -> cells(team.id(), team, cluster));
        table(
                new Table("OVERSIZED", "INSTANCES", "CPUS", "PEAK", "MEMORY", "PEAK", "OBSERVED"),
                report.oversized(),
                CapacityPage::cells);
        if (report.oversized().isEmpty()) {
            lines.addAll(List.of(
                    "",
                    "No app that has been measured for " + Format.duration(observed)
                            + " books far more than it uses."));
        }
        report.without().ifPresent(loss -> loss(loss, largest));
        return lines;
    }

    private static String total(Capacity.Load load, String resource) {
        double total = load.total(resource);
        return bar(load, load, resource, WIDE_BAR) + "  " + part(resource, load.used(resource), total) + " used, "
                + part(resource, load.booked(resource), total) + " booked of " + Format.amount(resource, total)
                + (load.lent(resource) > 0 ? ", " + Format.amount(resource, load.lent(resource)) + " lent" : "");
    }

    private static String part(String resource, double amount, double total) {
        return measured(resource, amount) + " (" + Math.round(100 * amount / total) + " %)";
    }

    private static String measured(String resource, double amount) {
        double steps = resource.equals("mem") ? 1 : 100;
        return Format.amount(resource, Math.rint(amount * steps) / steps);
    }

    private static String bar(Capacity.Load load, Capacity.Load whole, String resource, int width) {
        int used = (int) Math.min(width, Math.round(width * load.used(resource) / whole.total(resource)));
        int taken = (int)
                Math.max(used, Math.min(width, Math.round(width * load.booked(resource) / whole.total(resource))));
        return "#".repeat(used) + "=".repeat(taken - used) + ".".repeat(width - taken);
    }

    private static Table loads(String first, String last) {
        return new Table(first, "CPUS", "USED", "BOOKED", "MEMORY", "USED", "BOOKED", last);
    }

    private static List<String> cells(String name, Capacity.Load load, Capacity.Load whole) {
        List<String> cells = new ArrayList<>(List.of(name));
        for (String resource : List.of("cpus", "mem")) {
            cells.addAll(
                    whole.total(resource) == 0
                            ? List.of("-", "-", "-")
                            : List.of(
                                    bar(load, whole, resource, BAR),
                                    load.tasks() > 0 && load.unmeasured() == load.tasks()
                                            ? "?"
                                            : measured(resource, load.used(resource)),
                                    Format.amount(resource, load.booked(resource))
                                            + (load.total(resource) > 0
                                                    ? "/" + Format.amount(resource, load.total(resource))
                                                    : "")));
        }
        cells.add(
                load.lent("cpus") + load.lent("mem") == 0
                        ? "-"
                        : Format.amount("cpus", load.lent("cpus")) + ", " + Format.amount("mem", load.lent("mem")));
        return cells;
    }

    private static List<String> cells(Capacity.Oversized app) {
        List<String> cells = new ArrayList<>(List.of(app.id(), Format.number(app.instances())));
        for (String resource : List.of("cpus", "mem")) {
            cells.add(Format.amount(resource, app.of(resource).booked())
                    + (app.of(resource).suggested() < app.of(resource).booked()
                            ? " -> " + Format.amount(resource, app.of(resource).suggested())
                            : ""));
            cells.add(measured(resource, app.of(resource).peak()));
        }
        cells.add(Format.duration(Duration.ofSeconds(app.observedSeconds())));
        return cells;
    }

    private <T> void table(Table table, List<T> all, Function<T, List<String>> cells) {
        if (!all.isEmpty()) {
            all.stream().limit(rows).forEach(one -> table.row(cells.apply(one).toArray(String[]::new)));
            lines.add("");
            lines.addAll(table.lines(width));
            more(all);
        }
    }

    private void more(List<?> all) {
        if (all.size() > rows) {
            lines.add("and " + Format.number(all.size() - (long) rows) + " more; --all shows them");
        }
    }

    /** Agents that share a host name are told apart by the ends of their ids. */
    private String name(String id, String host) {
        boolean shared =
                report.nodes().stream().filter(node -> node.host().equals(host)).count() > 1;
        return shared ? host + " " + id.substring(id.lastIndexOf('-') + 1) : host;
    }

    private void loss(Capacity.Loss loss, boolean largest) {
        String verdict = !loss.fits()
                ? "not everything fits:"
                : loss.tied().isEmpty() ? "everything still fits." : "everything that can move still fits.";
        lines.addAll(List.of(
                "",
                "Without " + (largest ? "the largest node, " : "") + name(loss.id(), loss.host()) + ", " + verdict));
        List<Capacity.Fit> problems = loss.moves().stream()
                .filter(fit -> !fit.fits() || !fit.preempts().isEmpty())
                .toList();
        problems.stream()
                .limit(rows)
                .forEach(fit -> fit.lines().stream().limit(2).forEach(line -> lines.add("  " + line)));
        more(problems);
        if (!loss.tied().isEmpty()) {
            lines.add("  Tied to it by volumes: " + String.join(", ", loss.tied()));
        }
    }
}
