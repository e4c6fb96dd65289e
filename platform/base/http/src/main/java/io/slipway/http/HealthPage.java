package io.slipway.http;

import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.Space;
import io.slipway.runtime.health.UnitHealth;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The response of a node to {@code /system/health/v1}: the node and its units. Health is 0 for healthy and 1 for
 * unhealthy.
 *
 * @see <a href="https://docs.d2iq.com/mesosphere/dcos/2.2/monitoring/#system-health-http-api-endpoint">DC/OS: system
 *     health API</a>
 * @param hostname the node's name
 * @param ip its address, or the name at which others reach it
 * @param version the software version
 * @param role {@code master}, {@code agent} or {@code agent_public}
 * @param mesosId the id assigned by the master; empty if there is none
 */
public record HealthPage(String hostname, String ip, String version, String role, String mesosId) {
    private static final String TIME = "X-Slipway-Time";

    /** A node's response with the time of its wall clock. */
    public static HttpResponse timed(HttpResponse page, Instant now) {
        return page.withHeaders(page.headers().with(TIME, Long.toString(now.toEpochMilli())));
    }

    /** How far the clock of a {@link #timed} response is ahead of {@code now}; empty for any other response. */
    public static Optional<Duration> clockAhead(HttpResponse page, Instant now) {
        return page.headers()
                .first(TIME)
                .filter(text -> text.matches("\\d{1,15}"))
                .map(text -> Duration.between(now, Instant.ofEpochMilli(Long.parseLong(text))));
    }

    /** The JSON array of units. */
    public static String json(List<UnitHealth> units) {
        return units.stream()
                .map(unit -> object(
                        "id",
                        JsonText.quote(unit.id()),
                        "health",
                        unit.healthy() ? "0" : "1",
                        "output",
                        JsonText.quote(unit.output()),
                        "description",
                        JsonText.quote(unit.description()),
                        "help",
                        "\"\"",
                        "name",
                        JsonText.quote(unit.name()),
                        "problems",
                        array(unit.problems().stream().map(HealthPage::json).toList()),
                        "spaces",
                        array(unit.spaces().stream().map(HealthPage::json).toList())))
                .collect(Collectors.joining(",", "[", "]"));
    }

    private static String json(Problem problem) {
        return object(
                "id", JsonText.quote(problem.id()),
                "kind", JsonText.quote(problem.kind()),
                "severity", JsonText.quote(problem.severity().text()),
                "subject", JsonText.quote(problem.subject()),
                "path", JsonText.quote(problem.path()),
                "cause", JsonText.quote(problem.cause()),
                "since", JsonText.quote(problem.since().toString()),
                "next", JsonText.quote(problem.next()));
    }

    private static String json(Space space) {
        return object(
                "name", JsonText.quote(space.name()),
                "task", JsonText.quote(space.task()),
                "usedBytes", Long.toString(space.usedBytes()),
                "sizeBytes", Long.toString(space.sizeBytes()),
                "remedy", space.remedy() == null ? "" : JsonText.quote(space.remedy()));
    }

    private static String array(List<String> items) {
        return items.isEmpty() ? "" : "[" + String.join(",", items) + "]";
    }

    /** Creates the response. */
    public HttpResponse.Full answer(List<UnitHealth> units) {
        return HttpResponse.json(
                200,
                object(
                        "units", json(units),
                        "hostname", JsonText.quote(hostname),
                        "ip", JsonText.quote(ip),
                        "dcos_version", JsonText.quote(version),
                        "node_role", JsonText.quote(role),
                        "mesos_id", JsonText.quote(mesosId),
                        "dcos_diagnostics_version", JsonText.quote(version)));
    }

    /** @param members alternating names and JSON values; those with an empty value are left out */
    private static String object(String... members) {
        StringBuilder object = new StringBuilder("{");
        for (int i = 0; i < members.length; i += 2) {
            if (members[i + 1].isEmpty()) {
                continue;
            }
            object.append(i == 0 ? "" : ",")
                    .append(JsonText.quote(members[i]))
                    .append(':')
                    .append(members[i + 1]);
        }
        return object.append('}').toString();
    }
}
