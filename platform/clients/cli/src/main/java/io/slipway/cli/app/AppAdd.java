package io.slipway.cli.app;

import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import io.slipway.definitions.file.Definition;
import io.slipway.definitions.file.SubmissionCheck;
import io.slipway.definitions.translation.Kind;
import io.slipway.deploy.watch.Apps;
import io.slipway.deploy.watch.GroupMembers;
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

    @Mixin
    private StrictOption strict = new StrictOption();

    AppAdd(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Definition given = source.read(context(), file);
        Kind kind =
                noun().equals("pod") || isPod(given.json()) ? Kind.POD : isGroup(given.json()) ? Kind.GROUP : Kind.APP;
        Definition written = SubmissionCheck.adding(given, kind);
        Json definition = written.json();
        String id = Apps.absolute(definition.get("id").text(""));
        if (kind == Kind.POD) {
            report(written.sent(strict.of(client()).pods()::create), List.of(id), "Created pod " + id);
        } else if (kind == Kind.GROUP) {
            report(
                    written.sent(strict.of(client()).groups()::create),
                    GroupMembers.of(id, definition),
                    "Created group " + id);
        } else {
            report(written.sent(strict.of(client()).apps()::create), List.of(id), "Created app " + id);
        }
    }

    private static boolean isGroup(Json definition) {
        return definition.get("apps").isArray() || definition.get("groups").isArray();
    }

    private static boolean isPod(Json definition) {
        return definition.get("containers").isArray()
                && Stream.of("cmd", "args", "container", "apps", "groups")
                        .allMatch(field -> definition.get(field).isMissing());
    }
}
