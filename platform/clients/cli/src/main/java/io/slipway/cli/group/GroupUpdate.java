package io.slipway.cli.group;

import io.slipway.cli.app.ChangeCommand;
import io.slipway.cli.app.FileArgument;
import io.slipway.cli.app.StrictOption;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.Deployment;
import io.slipway.definitions.file.Definition;
import io.slipway.definitions.file.SubmissionCheck;
import io.slipway.definitions.translation.Kind;
import io.slipway.deploy.watch.GroupMembers;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Replaces fields of a group. */
@Command(
        name = "update",
        description = {
            "Replaces the fields of a group that are in a file.",
            "Apps and groups that are missing from its 'apps' and 'groups' are deleted, after a question.",
            "'slipway deploy' keeps them."
        },
        footer = {"%nExamples:", "  slipway group update /shop shop.json --wait"})
final class GroupUpdate extends ChangeCommand {
    @Parameters(index = "0", paramLabel = "GROUP", description = "Id of the group.")
    private String id = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            description = "Definition as JSON or YAML. Use - for standard input.")
    private @Nullable String file;

    @Mixin
    private FileArgument source = new FileArgument();

    @Option(names = "--force", description = "Cancel another deployment that is changing the group.")
    private boolean force;

    @Mixin
    private Consent consent = new Consent();

    @Mixin
    private StrictOption strict = new StrictOption();

    GroupUpdate(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Definition given = source.read(context(), file);
        Group group = Group.get(client(), id);
        Definition written = SubmissionCheck.updating(given, Kind.GROUP, group.id());
        List<String> deleted = written.sent(json -> client().groups().plan(group.id(), json)).stream()
                .flatMap(List::stream)
                .filter(action -> action.action().startsWith("Stop"))
                .map(Deployment.Action::app)
                .toList();
        if (!deleted.isEmpty()) {
            terminal().note("This stops and deletes " + String.join(", ", deleted) + ".");
            consent.require(context(), () -> "Update " + group.id() + "?", "nothing was changed");
        }
        report(
                written.sent(json -> strict.of(client()).groups().update(group.id(), json, force)),
                GroupMembers.of(group.id(), written.json()),
                "Updated group " + group.id());
    }
}
