package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates an app or a group. */
@Command(
        name = "add",
        description = "Creates an app, or a group of apps if the definition has 'apps' or 'groups'.",
        footer = {
            "%nExamples:",
            "  slipway app add hello.json --wait",
            "  echo '{\"id\": \"/hello\", \"cmd\": \"sleep 1000\", \"cpus\": 0.1, \"mem\": 32}' | slipway app add -"
        })
final class AppAdd extends ChangeCommand {
    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "Definition as JSON or YAML. Use - for standard input.")
    private @Nullable String file;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "The same.")
    private @Nullable String option;

    AppAdd(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        String source = file == null ? option : file;
        if (source == null || (file != null && option != null)) {
            throw CommandException.usage("expected one file with the definition, such as: slipway app add hello.json");
        }
        Definition written = Definition.read(context(), source);
        Json definition = written.json();
        String id = Apps.absolute(definition.get("id").text(""));
        if (definition.get("apps").isArray() || definition.get("groups").isArray()) {
            report(written.sent(client().groups()::create), GroupMembers.of(id, definition), "Created group " + id);
        } else if (definition.get("containers").isArray()
                && definition.get("cmd").isMissing()
                && definition.get("args").isMissing()
                && definition.get("container").isMissing()) {
            throw CommandException.usage("the definition has 'containers', so it is a pod; use 'slipway pod add'.");
        } else {
            report(written.sent(client().apps()::create), List.of(id), "Created app " + id);
        }
    }
}
