package io.slipway.universe.edge;

import io.slipway.client.EdgeStatus;
import io.slipway.universe.edge.route.Route;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What {@code slipway edge list} shows. Pure. */
final class StatusPage {
    private StatusPage() {}

    /** @param statistics HAProxy's rows */
    static EdgeStatus of(
            String host,
            Edge.State state,
            List<Map<String, String>> statistics,
            List<EdgeStatus.Fault> faults,
            Optional<EdgeStatus.Floating> floating) {
        Map<String, List<Map<String, String>>> rows =
                statistics.stream().collect(Collectors.groupingBy(row -> cell(row, "pxname")));
        return new EdgeStatus(
                "",
                host,
                state.serves(),
                state.routes().stream()
                        .map(route -> route(route, rows.getOrDefault(route.name(), List.of())))
                        .toList(),
                Optional.of(state.certificates().stream()
                        .map(one -> new EdgeStatus.Certificate(one.secret(), one.names(), one.expires()))
                        .toList()),
                state.problems(),
                faults,
                floating);
    }

    private static EdgeStatus.Route route(Route route, List<Map<String, String>> rows) {
        Map<String, String> whole = rows.stream()
                .filter(row -> cell(row, "svname").equals("BACKEND"))
                .findFirst()
                .orElse(Map.of());
        return new EdgeStatus.Route(
                counted(whole, route),
                route.service(),
                route.options().http() ? "http" : "tcp",
                route.port(),
                route.rules().stream().map(Route.Rule::toString).toList(),
                rows.stream()
                        .filter(row -> !cell(row, "svname").equals("BACKEND"))
                        .filter(row -> !cell(row, "status").startsWith("MAINT") || number(row, "scur") > 0)
                        .map(row -> new EdgeStatus.Backend(counted(row, route), cell(row, "addr"), state(row)))
                        .toList());
    }

    private static String state(Map<String, String> row) {
        String status = cell(row, "status");
        if (status.startsWith("MAINT")) {
            return "draining";
        }
        if (!status.startsWith("DOWN")) {
            return "up";
        }
        return cell(row, "check_status").contains("L6RSP") ? "tls-failed" : "unreachable";
    }

    private static EdgeStatus.Counts counted(Map<String, String> row, Route route) {
        return new EdgeStatus.Counts(
                number(row, "scur"),
                number(row, "stot"),
                route.options().http() ? number(row, "hrsp_5xx") : number(row, "econ") + number(row, "eresp"));
    }

    private static String cell(Map<String, String> row, String column) {
        return row.getOrDefault(column, "");
    }

    private static long number(Map<String, String> row, String column) {
        return cell(row, column).isEmpty() ? 0 : Long.parseLong(cell(row, column));
    }
}
