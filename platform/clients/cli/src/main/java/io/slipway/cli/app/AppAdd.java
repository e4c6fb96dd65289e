package io.slipway.cli.app;

import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Creates an app or a group. */
@Command(
        name = "add",
        description = "Creates the ${PARENT-COMMAND-NAME} that a file defines.",
        footer = {
            "%nExamples:",
            "  slipway ${PARENT-COMMAND-NAME} add hello.json --wait",
            "  slipway ${PARENT-COMMAND-NAME} add -f - <hello.yaml"
        })
public final class AppAdd extends ChangeCommand {
    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "Definition as JSON or YAML. Use - for standard input.")
    private @Nullable String file;

    @Mixin
    private FileArgument source = new FileArgument();

    AppAdd(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Definition written = source.read(context(), file);
        Json definition = written.json();
        String id = Apps.absolute(definition.get("id").text(""));
        if (noun().equals("pod") || isPod(definition)) {
            report(written.sent(client().pods()::create), List.of(id), "Created pod " + id);
        } else if (definition.get("apps").isArray() || definition.get("groups").isArray()) {
            report(written.sent(client().groups()::create), GroupMembers.of(id, definition), "Created group " + id);
        } else {
            report(written.sent(client().apps()::create), List.of(id), "Created app " + id);
        }
    }

    private static boolean isPod(Json definition) {
        return definition.get("containers").isArray()
                && Stream.of("cmd", "args", "container", "apps", "groups")
                        .allMatch(field -> definition.get(field).isMissing());
    }
}
