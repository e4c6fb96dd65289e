package io.slipway.deploy.watch;

import io.slipway.client.StatefulService;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.Caller;
import java.time.Duration;
import java.util.Map;

/**
 * Runs a plan that changes a part of a service, such as a topic.
 *
 * @param name of the service
 */
public record ShortPlan(Caller caller, StatefulService service, String name) {
    /**
     * Returns the plan when it is complete.
     *
     * @param subject what it changes, for messages
     * @throws DeployException if it fails, or takes longer
     */
    public Json run(String plan, Map<String, String> parameters, String subject, Duration limit) {
        service.start(plan, parameters);
        new Poller(caller)
                .until(
                        subject,
                        limit,
                        () -> service.plan(plan).get("status").text("").matches("COMPLETE|ERROR")
                                ? Poller.Status.done("")
                                : Poller.Status.pending("changing " + subject),
                        () -> "It continues; see 'slipway service " + name + " plan show " + plan + "'");
        Json ended = service.plan(plan);
        if (ended.get("status").text("").equals("ERROR")) {
            throw new DeployException(String.join("; ", ended.get("errors").texts()) + ".");
        }
        return ended;
    }
}
