package io.slipway.cli.deploy;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.json.Json;
import io.slipway.definitions.comparison.BuildInfo;
import io.slipway.definitions.comparison.VersionHistory;
import io.slipway.deploy.watch.Apps;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.Format;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the versions of an app. */
@Command(
        name = "history",
        description = {
            "Lists its versions, newest first: date, user, commit, build, changes, and which"
                    + " ones have running tasks.",
            "The users come from the audit log, and are shown only to those who may read it."
        },
        footer = {
            "%nExamples:",
            "  slipway ${PARENT-COMMAND-NAME} history /shop/cart",
            "  slipway ${PARENT-COMMAND-NAME} rollback /shop/cart --to 2026-01-31T12:00:00.000Z"
        })
public final class AppHistory extends ApiCommand {
    @Parameters(paramLabel = "ID", description = "Id of the ${PARENT-COMMAND-NAME}.")
    private String id = "";

    @Option(
            names = {"-n", "--limit", "--last"},
            paramLabel = "N",
            defaultValue = "10",
            description = "Number of versions. Default: ${DEFAULT-VALUE}; the cluster keeps 50.")
    private int last;

    @Option(names = "--files", description = "Also show the changed lines of config files.")
    private boolean files;

    AppHistory(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        App app = find(id);
        VersionHistory line = VersionHistory.read(client(), app, last);
        ChangeAuthors authors = authors(app.id());
        Set<String> released = released(app.id());
        if (json()) {
            List<Json> all = new ArrayList<>();
            for (int i = 0; i < Math.min(last, line.versions().size()); i++) {
                all.add(json(app, line, i, authors, line.build(i, released))
                        .with("files", files ? Json.texts(line.fileChanges(i)) : Json.MISSING));
            }
            terminal().json(Json.array(all));
            return;
        }
        Table table = new Table("VERSION", "AGE", "RUNNING", "USER", "COMMIT", "CHANGES");
        List<String> builds = new ArrayList<>();
        for (int i = 0; i < Math.min(last, line.versions().size()); i++) {
            App version = new App(line.versions().get(i));
            BuildInfo buildInfo = line.build(i, released);
            table.row(
                    version.version(),
                    Format.since(version.version(), now()),
                    runningTasks(app, version.version()),
                    authors.of(version.version()).map(EscapedText::line).orElse("-"),
                    buildInfo
                            .commit()
                            .map(BuildInfo::shortened)
                            .map(EscapedText::line)
                            .orElse("-"),
                    EscapedText.line(changed(line, i)));
            buildInfo.buildUrl().ifPresent(url -> builds.add("  " + version.version() + "  " + EscapedText.line(url)));
        }
        table.print(terminal());
        if (!builds.isEmpty()) {
            terminal().line("Builds:");
            builds.forEach(terminal()::line);
        }
        for (int i = 0; files && i < line.versions().size(); i++) {
            List<String> changes = line.fileChanges(i);
            if (!changes.isEmpty()) {
                terminal()
                        .line("Files of "
                                + line.versions().get(i).get("version").text("") + ":");
                changes.forEach(terminal()::line);
            }
        }
    }

    /** The versions of the releases that the cluster still knows. */
    private Set<String> released(String app) {
        try {
            return client().releases().list().stream()
                    .flatMap(release -> release.newVersion(app).stream())
                    .collect(Collectors.toSet());
        } catch (ClientException e) {
            return Set.of(); // a master that does not lead may still show the versions
        }
    }

    private ChangeAuthors authors(String app) {
        try {
            return ChangeAuthors.of(client().accounts().audit(1000), app);
        } catch (ClientException e) {
            return ChangeAuthors.of(
                    List.of(), app); // there is no audit log without a login, and not every user may read it
        }
    }

    private static String runningTasks(App app, String version) {
        long tasks = app.tasks().stream()
                .filter(task -> task.running() && task.version().equals(version))
                .count();
        return tasks == 0 ? "-" : String.valueOf(tasks);
    }

    private static String changed(VersionHistory line, int index) {
        if (index + 1 == line.versions().size()) {
            return "(the oldest known version)";
        }
        List<String> changes = line.changes(index);
        return changes.isEmpty() ? "none: restarted, or from another build" : String.join("; ", changes);
    }

    private static Json json(App app, VersionHistory line, int index, ChangeAuthors authors, BuildInfo build) {
        App version = new App(line.versions().get(index));
        Json json = Json.object()
                .with("version", version.version())
                .with("current", version.version().equals(app.version()))
                .with(
                        "running",
                        app.tasks().stream()
                                .filter(task -> task.running() && task.version().equals(version.version()))
                                .count())
                .with("changes", Json.texts(line.changes(index)))
                .with("who", authors.of(version.version()).map(Json::of).orElse(Json.NULL));
        for (Map.Entry<String, String> label : build.variables().entrySet()) {
            json = json.with(label.getKey().toLowerCase(java.util.Locale.ROOT), label.getValue());
        }
        return json;
    }

    private App find(String given) {
        return Apps.get(client(), noun(), given);
    }
}
