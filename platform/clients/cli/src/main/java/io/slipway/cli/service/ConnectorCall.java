package io.slipway.cli.service;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.State;
import io.slipway.cli.terminal.Table;
import io.slipway.client.ClientException;
import io.slipway.client.Connector;
import io.slipway.client.Connectors;
import io.slipway.client.StatefulService;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.Poller;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** A command about the connectors of a Kafka Connect service. */
abstract class ConnectorCall extends PartCall {
    ConnectorCall(Context context) {
        super(context);
    }

    abstract void call(Connectors connectors);

    @Override
    final void run(StatefulService service) {
        try {
            // Connect refuses requests while its workers divide the connectors anew.
            context()
                    .retry(Poller.INTERVAL, Duration.ofMinutes(1))
                    .call(
                            () -> {
                                call(client().connectors(name()));
                                return true;
                            },
                            e -> e instanceof ClientException refusal
                                    && refusal.status() >= 409
                                    && String.valueOf(e.getMessage()).matches("(?s).*(rebalance|momentarily).*"));
        } catch (ClientException e) {
            boolean ofConnect = !e.body().get("error_code").isMissing();
            if (ofConnect) {
                throw new CommandException(explained(e));
            }
            if (e.status() == 404 && client().apps().find(name()).isPresent()) {
                throw new CommandException(name() + " has no connectors: it is not Kafka Connect.");
            }
            throw e;
        }
    }

    private String explained(ClientException refusal) {
        String message = String.valueOf(refusal.getMessage());
        if (refusal.status() == 404) {
            return message + "; '" + command("list") + "' shows all.";
        }
        int plugins = message.indexOf(", available connectors are");
        return plugins < 0
                ? message.replaceFirst("\\s*You can also find the above.*", "")
                : message.substring(0, plugins) + ". '" + command("plugins")
                        + "' shows all, and the package's option 'plugins' adds others.";
    }

    final String command(String rest) {
        return "slipway service " + name() + " connector " + rest;
    }

    /** A new connector has no status until a worker has started it. */
    static Connector status(Connectors connectors, String name) {
        return connectors.list().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseGet(() -> new Connector(Json.object().with("name", name)));
    }

    final String failure(Connector connector) {
        String causes = String.join("\n  ", connector.causes());
        String remedy = causes.contains("no longer available on the server")
                ? "Its source was restored or has dropped changes. For a new snapshot, run '" + command("reset ")
                : (connector.state().equals("RETRYING")
                                ? "It tries again by itself. If the error stays, correct that and run '"
                                : "Correct that, then run '")
                        + command("restart ");
        return "the connector " + connector.name() + " has failed:\n  " + causes + "\n" + remedy + connector.name()
                + "'.";
    }

    final void show(List<Connector> connectors) {
        Table table = new Table("CONNECTOR", "TYPE", "STATE", "TASKS RUNNING");
        for (Connector one : connectors) {
            table.row(
                    one.name(),
                    one.type(),
                    State.of(!one.hasFailed(), one.state()),
                    Collections.frequency(one.tasks(), "RUNNING") + "/"
                            + one.tasks().size());
        }
        table.print(terminal());
        connectors.stream()
                .filter(Connector::hasFailed)
                .flatMap(one -> ("Warning: " + failure(one)).lines())
                .forEach(terminal()::note);
        for (Connector one : connectors) {
            one.stall()
                    .ifPresent(why -> terminal()
                            .note("Warning: the connector " + one.name() + " is stalled: " + why
                                    + ". See 'slipway app log " + name() + "', or run '" + command("restart ")
                                    + one.name() + "'."));
        }
    }
}
