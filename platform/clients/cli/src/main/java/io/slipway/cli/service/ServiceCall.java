package io.slipway.cli.service;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import io.slipway.client.ServicePlan;
import io.slipway.client.StatefulService;
import io.slipway.deploy.watch.ShortPlan;
import java.time.Duration;
import java.util.Map;

/** A command about one service. */
abstract class ServiceCall extends ApiCommand {
    /** The parameter of a plan that accepts a loss of data. */
    static final String DELETE_DATA = "delete_data";

    private static final String NOT_FOUND = "Element not found";
    private static final Duration CHANGE_LIMIT = Duration.ofSeconds(60);

    ServiceCall(Context context) {
        super(context);
    }

    /** The service as the user has named it. */
    abstract String name();

    /** Runs the command for the service. */
    abstract void run(StatefulService service);

    /** What is wrong if the service exists, but not what the user has named. */
    String notFound() {
        return "the service does not have this";
    }

    /** What is wrong if the service has no such parts as Kafka has. */
    final String notKafka(String parts) {
        return name() + " has no " + parts + ": it is not Kafka";
    }

    @Override
    protected final void run() {
        try {
            run(client().service(name()));
        } catch (ClientException e) {
            if (e.status() == 404 && NOT_FOUND.equals(e.getMessage())) {
                throw new CommandException(notFound() + ".");
            }
            if (e.status() == 404) {
                throw new CommandException(
                        "there is no service '" + name() + "'; 'slipway app list' shows the ids of all apps.");
            }
            throw e;
        }
    }

    /**
     * Starts a plan that changes something within seconds, waits for it and prints its result.
     *
     * @param subject what is changed, such as {@code the topic orders}
     * @throws CommandException if the plan fails
     */
    final void change(StatefulService service, String plan, Map<String, String> parameters, String subject) {
        ServicePlan ended = new ShortPlan(context(), service, name()).run(plan, parameters, subject, CHANGE_LIMIT);
        if (json()) {
            terminal().json(ended.json());
        } else {
            String result = ended.steps().stream()
                    .map(ServicePlan.Step::reason)
                    .findFirst()
                    .orElse("");
            terminal().line(name() + ": " + result + ".");
        }
    }

    final void print(String name, ServicePlan plan) {
        if (json()) {
            terminal().json(plan.json());
        } else {
            PlanTree.lines(name, plan, now()).forEach(terminal()::line);
        }
    }
}
