package io.slipway.http;

import io.slipway.runtime.health.UnitHealth;
import java.util.List;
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
    /** The JSON array of units. */
    public static String json(List<UnitHealth> units) {
        return units.stream()
                .map(unit -> object(
                        "id", JsonText.quote(unit.id()),
                        "health", unit.healthy() ? "0" : "1",
                        "output", JsonText.quote(unit.output()),
                        "description", JsonText.quote(unit.description()),
                        "help", "\"\"",
                        "name", JsonText.quote(unit.name())))
                .collect(Collectors.joining(",", "[", "]"));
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

    /** @param members alternating names and JSON values */
    private static String object(String... members) {
        StringBuilder object = new StringBuilder("{");
        for (int i = 0; i < members.length; i += 2) {
            object.append(i == 0 ? "" : ",")
                    .append(JsonText.quote(members[i]))
                    .append(':')
                    .append(members[i + 1]);
        }
        return object.append('}').toString();
    }
}
