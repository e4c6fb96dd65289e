package io.slipway.cli.deploy;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.ClientException;
import io.slipway.client.Groups;
import io.slipway.client.json.Json;
import io.slipway.definitions.comparison.BuildInfo;
import io.slipway.deploy.watch.Apps;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.Format;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the versions of a group. */
@Command(
        name = "history",
        description = {
            "Lists the changes of all apps and pods of a group, newest first. One release is one version.",
            "Scaling is left out. The users are shown only to those who may read the audit log."
        },
        footer = {"%nExamples:", "  slipway group history /shop"})
public final class GroupHistory extends ApiCommand {
    @Parameters(paramLabel = "GROUP", description = "Id of the group.")
    private String id = "";

    @Option(
            names = {"-n", "--limit"},
            paramLabel = "N",
            defaultValue = "10",
            description = "Number of versions. Default: ${DEFAULT-VALUE}.")
    private int limit;

    GroupHistory(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (limit < 1) {
            throw CommandException.usage("--limit " + limit + ": expected 1 or more");
        }
        List<Groups.Version> versions = client().groups().history(Apps.groupPath(id)).stream()
                .limit(limit)
                .toList();
        List<Json> audit = audit();
        if (json()) {
            terminal()
                    .json(Json.array(versions.stream()
                            .map(one -> one.json()
                                    .with(
                                            "who",
                                            author(one, audit).map(Json::of).orElse(Json.NULL)))
                            .toList()));
            return;
        }
        Table table = new Table("VERSION", "AGE", "USER", "COMMIT", "CHANGES");
        for (Groups.Version one : versions) {
            table.row(
                    one.version(),
                    Format.since(one.version(), now()),
                    author(one, audit).map(EscapedText::line).orElse("-"),
                    one.commit()
                            .map(BuildInfo::shortened)
                            .map(EscapedText::line)
                            .orElse("-"),
                    one.changes().stream().map(this::describe).collect(Collectors.joining("; ")));
        }
        table.print(terminal());
    }

    private String describe(Groups.MemberChange change) {
        return change.id().replaceFirst(Pattern.quote(Apps.groupPath(id) + "/"), "") + ": "
                + (change.first()
                        ? "first version"
                        : change.fields().isEmpty() ? "restarted" : String.join(", ", change.fields()));
    }

    private static Optional<String> author(Groups.Version version, List<Json> audit) {
        return version.changes().stream()
                .flatMap(change -> ChangeAuthors.of(audit, change.id()).of(version.version()).stream())
                .findFirst();
    }

    private List<Json> audit() {
        try {
            return client().accounts().audit(1000);
        } catch (ClientException e) {
            return List.of(); // there is no audit log without a login, and not every user may read it
        }
    }
}
