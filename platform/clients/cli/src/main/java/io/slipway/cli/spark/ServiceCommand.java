package io.slipway.cli.spark;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import io.slipway.client.Spark;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** A command for the Spark service. */
abstract class ServiceCommand extends ApiCommand {
    private static final String USUAL = "spark";
    private static final String TOKEN = "SLIPWAY_SPARK_TOKEN";

    @Option(
            names = "--service",
            paramLabel = "NAME",
            defaultValue = USUAL,
            description = "Name of the Spark service, if there are several. Default: ${DEFAULT-VALUE}.")
    private String service = USUAL;

    ServiceCommand(Context context) {
        super(context);
    }

    @Override
    protected final void run() {
        try {
            run(client().spark(service, context().environment().getOrDefault(TOKEN, "")));
        } catch (ClientException e) {
            throw explained(e);
        }
    }

    String service() {
        return service;
    }

    /** Runs the command. */
    abstract void run(Spark spark);

    /** The service's own errors are shown as they are; errors of the front door mean that it is missing or down. */
    private RuntimeException explained(ClientException e) {
        boolean fromService = e.body().isObject() && e.status() != 502 && e.status() != 503 && e.status() != 504;
        if (e.status() == 0 || fromService) {
            return e;
        }
        boolean installed = client().apps().list().stream()
                .anyMatch(app -> service.equals(app.labels().get("DCOS_SERVICE_NAME")));
        return new CommandException(
                installed
                        ? "the Spark service '" + service + "' is installed but does not respond: " + e.getMessage()
                                + ".\n'slipway app list' shows its state."
                        : "there is no Spark service '" + service + "' in this cluster.\n"
                                + "'slipway package install spark' installs one. Use --service to select another.");
    }

    /** The item with this id, or whose id begins with it if there is only one. */
    static <T> Optional<T> find(List<T> items, Function<T, String> idOf, String id) {
        List<T> found =
                items.stream().filter(one -> idOf.apply(one).startsWith(id)).toList();
        return found.stream()
                .filter(one -> idOf.apply(one).equals(id))
                .findFirst()
                .or(() -> found.size() == 1 && !id.isEmpty() ? Optional.of(found.get(0)) : Optional.empty());
    }

    static CommandException unknown(String id) {
        return new CommandException(
                "there is no driver and no application '" + id + "'; 'slipway spark list' shows all.");
    }
}
