package io.slipway.cli.ci;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.AgentPool;
import io.slipway.client.ClientException;
import picocli.CommandLine.Option;

/** A command for the pool of build agents. */
abstract class PoolCommand extends ApiCommand {
    private static final String USUAL = "jenkins-agents";

    @Option(
            names = "--service",
            paramLabel = "NAME",
            defaultValue = USUAL,
            description = "Name of the agent pool, if there are several. Default: ${DEFAULT-VALUE}.")
    private String service = USUAL;

    PoolCommand(Context context) {
        super(context);
    }

    @Override
    protected final void run() {
        try {
            run(client().agentPool(service));
        } catch (ClientException e) {
            throw explained(e);
        }
    }

    /** Runs the command. */
    abstract void run(AgentPool pool);

    /** The pool's own errors are shown as they are; errors of the front door mean that the pool is missing or down. */
    private RuntimeException explained(ClientException e) {
        boolean nobody = e.status() == 502
                || e.status() == 503
                || e.status() == 504
                || (e.status() == 404 && !e.body().isObject()); // from the front door: no task of the app is running
        if (!nobody && e.status() != 404) {
            return e;
        }
        boolean installed = client().apps().list().stream()
                .anyMatch(app -> service.equals(app.labels().get("DCOS_SERVICE_NAME")));
        if (!installed) {
            return new CommandException("there is no pool of build agents '" + service + "' in this cluster.\n"
                    + "'slipway package install " + USUAL + "' installs one. Use --service to select another.");
        }
        return nobody
                ? new CommandException("the pool of build agents '" + service + "' is installed but does not respond: "
                        + e.getMessage() + ".\n'slipway app list' shows its state.")
                : e;
    }
}
