package io.slipway.cli.demo;

import io.slipway.cli.connection.Context;
import io.slipway.cli.connection.TaskLogin;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Queries the programs of the pipeline over HTTP. Each reports in its status which program it is. */
final class Pipeline {
    private final Context context;
    private final SlipwayClient client;
    private final List<String> apps;

    /** @param apps the apps of the pipeline */
    Pipeline(Context context, SlipwayClient client, List<String> apps) {
        this.context = context;
        this.client = client;
        this.apps = List.copyOf(apps);
    }

    /**
     * The status of all sinks.
     *
     * @param programs how many responded
     * @param stored points stored since the sinks started
     * @param deadLettered rejected messages
     * @param drained whether everything is stored: no lag, nothing in flight
     * @param lag messages that are not stored yet; -1 if unknown
     * @param unchecked time spans that are still searched for corrected points
     */
    record Sinks(int programs, long stored, long deadLettered, boolean drained, long lag, long unchecked) {}

    Sinks sinks() {
        List<Json> statuses = statuses(status -> !status.get("pointsStored").isMissing());
        long lag = statuses.stream()
                .mapToLong(status -> status.get("lag").number(-1))
                .reduce(0, (a, b) -> a < 0 || b < 0 ? -1 : Math.max(a, b));
        long inFlight = sum(statuses, "batchesInFlight");
        return new Sinks(
                statuses.size(),
                sum(statuses, "pointsStored"),
                sum(statuses, "deadLettered"),
                !statuses.isEmpty() && lag == 0 && inFlight == 0,
                lag,
                sum(statuses, "unchecked"));
    }

    /** The status of the source; empty while it does not respond. */
    Optional<Json> source() {
        return statuses(status -> status.get("program").text("").equals("source")).stream()
                .findFirst();
    }

    /** The endpoint with the chart; empty while it does not respond. */
    Optional<Endpoint> query() {
        return endpoints().stream()
                .filter(endpoint -> program(endpoint).matches("timeseries|query"))
                .findFirst();
    }

    private List<Json> statuses(Predicate<Json> wanted) {
        return endpoints().stream()
                .flatMap(endpoint -> endpoint.get("/status").stream())
                .filter(wanted)
                .toList();
    }

    private static String program(Endpoint endpoint) {
        return endpoint.get("/status")
                .map(status -> status.get("program").text(""))
                .orElse("");
    }

    private List<Endpoint> endpoints() {
        List<Endpoint> endpoints = new ArrayList<>();
        for (String id : apps) {
            client.apps()
                    .find(id)
                    .ifPresent(app -> app.tasks().stream()
                            .flatMap(task -> Endpoint.of(context, task).stream())
                            .forEach(one -> endpoints.add(
                                    new Endpoint(one.url(), TaskLogin.add(client, app, one.transport())))));
        }
        return endpoints;
    }

    private static long sum(List<Json> statuses, String field) {
        return statuses.stream()
                .mapToLong(status -> status.get(field).number(0))
                .sum();
    }
}
