package io.slipway.deploy.watch;

import io.slipway.client.ServicePlan;
import io.slipway.client.StatefulService;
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
    public ServicePlan run(String plan, Map<String, String> parameters, String subject, Duration limit) {
        service.start(plan, parameters);
        new Poller(caller)
                .until(
                        subject,
                        limit,
                        () -> service.plan(plan).status().isFinal()
                                ? Poller.Status.done("")
                                : Poller.Status.pending("changing " + subject),
                        () -> "It continues; see 'slipway service " + name + " plan show " + plan + "'");
        ServicePlan ended = service.plan(plan);
        if (ended.status() == ServicePlan.Status.ERROR) {
            throw new DeployException(String.join("; ", ended.errors()) + ".");
        }
        return ended;
    }
}
