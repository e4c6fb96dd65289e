package io.slipway.cli.alert;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Alerts;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds a receiver. */
@Command(
        name = "add",
        description = {
            "Adds a receiver, which gets the present problems at once.",
            "Without --to or --to-file, its URL is prompted for. It is never shown again."
        },
        footer = {
            "%nExamples:",
            "  slipway alert add ops --type slack",
            "  slipway alert add shop --to-file hook.txt --team shop --severity critical",
            "  slipway alert add pager --type alertmanager --to http://10.0.0.9:9093",
            "  slipway alert add alive --type heartbeat --to-file ping.txt --every 1m"
        })
final class AlertAdd extends ApiCommand {
    @Parameters(paramLabel = "NAME", description = "Name of the receiver.")
    private String name = "";

    @Option(names = "--type", paramLabel = "TYPE", description = "webhook (default), slack, alertmanager or heartbeat.")
    private @Nullable String type;

    @Mixin
    private ReceiverOptions options = new ReceiverOptions();

    AlertAdd(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Alerts.Receiver added =
                client().alerts().add(name, options.fields(context(), Optional.ofNullable(type), this::typedUrl));
        if (json()) {
            terminal().json(added.json());
        } else {
            terminal()
                    .line("Added the receiver " + name + ", which gets " + added.gets()
                            + ". Try it with 'slipway alert test " + name + "'.");
        }
    }

    private Optional<String> typedUrl() {
        String missing = "give the receiver's URL with --to or --to-file; --url names the cluster";
        return Optional.of(context().typed("URL of " + name).orElseThrow(() -> CommandException.usage(missing)));
    }
}
