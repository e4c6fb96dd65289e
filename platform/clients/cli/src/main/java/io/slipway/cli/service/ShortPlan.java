package io.slipway.cli.service;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.cli.connection.Poller;
import io.slipway.client.StatefulService;
import io.slipway.client.json.Json;
import java.time.Duration;
import java.util.Map;

/**
 * Runs a plan that changes a part of a service, such as a topic.
 *
 * @param name of the service
 */
public record ShortPlan(Context context, StatefulService service, String name) {
    /**
     * Returns the plan when it is complete.
     *
     * @param subject what it changes, for messages
     * @throws CommandException if it fails, or takes longer
     */
    public Json run(String plan, Map<String, String> parameters, String subject, Duration limit) {
        service.start(plan, parameters);
        new Poller(context)
                .until(
                        subject,
                        limit,
                        () -> service.plan(plan).get("status").text("").matches("COMPLETE|ERROR")
                                ? Poller.Status.done("")
                                : Poller.Status.pending("changing " + subject),
                        () -> "It continues; see 'slipway service " + name + " plan show " + plan + "'");
        Json ended = service.plan(plan);
        if (ended.get("status").text("").equals("ERROR")) {
            throw new CommandException(String.join("; ", ended.get("errors").texts()) + ".");
        }
        return ended;
    }
}
