package io.slipway.cli.alert;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Alerts;
import io.slipway.client.ClientException;
import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Sends a test to receivers. */
@Command(
        name = "test",
        description = {
            "Lets the leading master send a test alert.",
            "The exit code is 1 if a receiver does not accept it."
        },
        footer = {"%nExamples:", "  slipway alert test", "  slipway alert test ops"})
final class AlertTrial extends ApiCommand {
    private static final int NOT_ACCEPTED = 424;

    @Parameters(paramLabel = "NAME", description = "Names of receivers. Default: all.")
    private List<String> names = new ArrayList<>();

    private boolean failed;

    AlertTrial(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<String> chosen = names.isEmpty() ? managed() : names;
        if (chosen.isEmpty()) {
            throw new CommandException("there are no receivers; add one with 'slipway alert add'");
        }
        List<Json> results = new ArrayList<>();
        for (String name : chosen) {
            Optional<String> failure = test(name);
            failed |= failure.isPresent();
            String message = failure.orElse(name + " has accepted the test");
            results.add(Json.object()
                    .with("name", name)
                    .with("accepted", failure.isEmpty())
                    .with("message", message));
            if (!json()) {
                terminal().line(message);
            }
        }
        if (json()) {
            terminal().json(Json.array(results));
        }
    }

    /**
     * The cluster shows a server only to those who manage its receiver. Who manages none is told so by the test.
     */
    private List<String> managed() {
        List<Alerts.Receiver> all = client().alerts().list().receivers();
        List<Alerts.Receiver> own =
                all.stream().filter(one -> one.server().isPresent()).toList();
        return (own.isEmpty() ? all : own).stream().map(Alerts.Receiver::name).toList();
    }

    private Optional<String> test(String name) {
        try {
            client().alerts().test(name);
            return Optional.empty();
        } catch (ClientException e) {
            if (e.status() != NOT_ACCEPTED) {
                throw e;
            }
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    @Override
    protected int exitCode() {
        return failed ? 1 : 0;
    }
}
