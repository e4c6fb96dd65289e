package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonRecord;
import io.slipway.http.paths.Tree;
import java.util.List;
import java.util.Optional;

/**
 * What the autoscaler has decided for an app or pod.
 *
 * @param autoscale the policy, as in its definition
 * @param decision the last one
 * @param changes the last changes of its instances
 */
public record Autoscaling(
        String id, int instances, @Tree("Autoscale") Json autoscale, Optional<Decision> decision, List<Scaling> changes)
        implements JsonRecord {
    /** One decision, with the rule that has led to it. */
    public record Decision(String at, int instances, int wanted, String rule, String reason, List<Metric> metrics) {}

    /** One measurement, with the number of instances that it asks for. */
    public record Metric(String name, String text, Optional<Integer> wanted) {}

    /** A change of the number of instances. */
    public record Scaling(String at, int from, int to, String reason) {}

    /** All autoscaled apps and pods that the caller sees. */
    public record Listing(List<Autoscaling> apps) {}
}
