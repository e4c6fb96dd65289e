package io.slipway.cli.group;

import io.slipway.cli.app.ChangeCommand;
import io.slipway.cli.app.FileArgument;
import io.slipway.cli.app.StrictOption;
import io.slipway.cli.connection.Context;
import io.slipway.definitions.file.Definition;
import io.slipway.definitions.file.SubmissionCheck;
import io.slipway.definitions.translation.Kind;
import io.slipway.deploy.watch.Apps;
import io.slipway.deploy.watch.GroupMembers;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Creates a group. */
@Command(
        name = "add",
        description = {"Creates a group with its apps, in the order of their dependencies."},
        footer = {"%nExamples:", "  slipway group add shop.json --wait"})
final class GroupAdd extends ChangeCommand {
    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description = "Definition as JSON or YAML. Use - for standard input.")
    private @Nullable String file;

    @Mixin
    private FileArgument source = new FileArgument();

    @Mixin
    private StrictOption strict = new StrictOption();

    GroupAdd(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Definition written = SubmissionCheck.adding(source.read(context(), file), Kind.GROUP);
        String id = Apps.absolute(written.json().get("id").text(""));
        report(
                written.sent(strict.of(client()).groups()::create),
                GroupMembers.of(id, written.json()),
                "Created group " + id);
    }
}
