package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.client.Change;
import io.slipway.client.json.Json;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Changes fields of an app. */
@Command(
        name = "update",
        description = {"Changes fields of an app.", "Other fields keep their values."},
        footer = {
            "%nExamples:",
            "  slipway app update /shop/cart mem=512 --wait",
            "  slipway app update /shop/cart 'env={\"LEVEL\":\"debug\"}'",
            "  slipway app update /shop/cart -f changes.json"
        })
final class AppUpdate extends ChangeCommand {
    @Parameters(index = "0", paramLabel = "APP", description = "Id of the app.")
    private String id = "";

    @Parameters(index = "1..*", paramLabel = "NAME=VALUE", description = "Field to change. The value is JSON or text.")
    private List<String> fields = List.of();

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Fields as JSON or YAML. Use - for standard input.")
    private @Nullable String file;

    @Option(names = "--force", description = "Cancel another deployment that is changing the app.")
    private boolean force;

    AppUpdate(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if ((file == null) == fields.isEmpty()) {
            throw CommandException.usage("give the changes as NAME=VALUE or with -f FILE, but not both.");
        }
        Definition written = file == null ? null : Definition.read(context(), file);
        Json changes = written == null ? Definition.fields(fields) : written.json();
        String app = Apps.get(client(), id).id();
        Function<Json, Change> update = json -> client().apps().update(app, json, force);
        report(written == null ? update.apply(changes) : written.sent(update), List.of(app), "Updated app " + app);
    }
}
