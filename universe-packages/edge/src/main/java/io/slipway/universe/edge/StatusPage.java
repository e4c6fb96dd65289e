package io.slipway.universe.edge;

import io.slipway.client.json.Json;
import io.slipway.universe.edge.route.Route;
import io.slipway.universe.edge.tls.Certificate;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** What {@code slipway edge list} shows. Pure. */
final class StatusPage {
    private StatusPage() {}

    /** @param statistics HAProxy's rows */
    static Json of(String host, Edge.State state, List<Map<String, String>> statistics) {
        Map<String, List<Map<String, String>>> rows =
                statistics.stream().collect(Collectors.groupingBy(row -> cell(row, "pxname")));
        return Json.object()
                .with("host", host)
                .with("serves", state.serves())
                .with(
                        "routes",
                        Json.array(state.routes().stream()
                                .map(route -> route(route, rows.getOrDefault(route.name(), List.of())))
                                .toList()))
                .with(
                        "certificates",
                        Json.array(state.certificates().stream()
                                .map(StatusPage::certificate)
                                .toList()))
                .with("problems", Json.texts(state.problems()));
    }

    private static Json route(Route route, List<Map<String, String>> rows) {
        Map<String, String> whole = rows.stream()
                .filter(row -> cell(row, "svname").equals("BACKEND"))
                .findFirst()
                .orElse(Map.of());
        return counted(whole, route)
                .with("service", route.service())
                .with("mode", route.options().http() ? "http" : "tcp")
                .with("port", route.port())
                .with(
                        "hosts",
                        Json.texts(
                                route.rules().stream().map(Route.Rule::toString).toList()))
                .with(
                        "backends",
                        Json.array(rows.stream()
                                .filter(row -> !cell(row, "svname").equals("BACKEND"))
                                .filter(row -> !cell(row, "status").startsWith("MAINT") || number(row, "scur") > 0)
                                .map(row -> counted(row, route)
                                        .with("address", cell(row, "addr"))
                                        .with("state", state(row)))
                                .toList()));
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

    private static Json counted(Map<String, String> row, Route route) {
        return Json.object()
                .with("open", number(row, "scur"))
                .with("requests", number(row, "stot"))
                .with(
                        "errors",
                        route.options().http() ? number(row, "hrsp_5xx") : number(row, "econ") + number(row, "eresp"));
    }

    private static Json certificate(Certificate certificate) {
        return Json.object()
                .with("secret", certificate.secret())
                .with("names", Json.texts(certificate.names()))
                .with("expires", certificate.expires().toString());
    }

    private static String cell(Map<String, String> row, String column) {
        return row.getOrDefault(column, "");
    }

    private static long number(Map<String, String> row, String column) {
        return cell(row, column).isEmpty() ? 0 : Long.parseLong(cell(row, column));
    }
}
