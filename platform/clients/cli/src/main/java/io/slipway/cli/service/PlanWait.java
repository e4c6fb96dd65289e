package io.slipway.cli.service;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.DurationConverter;
import io.slipway.cli.connection.Context;
import io.slipway.client.ServicePlan;
import io.slipway.client.StatefulService;
import io.slipway.deploy.watch.Poller;
import java.time.Duration;
import picocli.CommandLine.Option;

/** Options for commands that can wait until a plan is complete. */
final class PlanWait {
    @Option(names = "--wait", description = "Wait until the plan is complete, and show its progress.")
    private boolean wait;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "60m",
            converter = DurationConverter.class,
            description = "With --wait: maximum time, such as 90s or 10m. The plan itself continues. Default:"
                    + " ${DEFAULT-VALUE}.")
    private Duration timeout = Duration.ofMinutes(60);

    /** Waits if the user wants it, and returns the plan. */
    ServicePlan finish(Context context, StatefulService service, String name, String plan) {
        if (!wait) {
            return service.plan(plan);
        }
        String show = "slipway service " + name + " plan show " + plan;
        new Poller(context)
                .until(
                        "the plan '" + plan + "' of " + name,
                        timeout,
                        () -> {
                            ServicePlan now = service.plan(plan);
                            return switch (now.status()) {
                                case COMPLETE -> Poller.Status.done("complete");
                                case ERROR ->
                                    throw new CommandException("the plan '" + plan + "' has failed: "
                                            + String.join("; ", now.errors()) + ".\nRepeat the step with"
                                            + " 'slipway service " + name + " plan retry " + plan + "'");
                                case WAITING ->
                                    throw new CommandException("the plan '" + plan
                                            + "' waits for your confirmation: see '" + show
                                            + "', then 'slipway service "
                                            + name + " plan resume " + plan + "'");
                                default -> Poller.Status.pending(PlanTree.summary(plan, now));
                            };
                        },
                        () -> "The plan continues; see '" + show + "'");
        return service.plan(plan);
    }
}
