package io.slipway.cli.app;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.App;
import io.slipway.client.Task;
import io.slipway.client.json.Json;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists the tasks of one app or of all apps. */
@Command(
        name = "tasks",
        aliases = "ps",
        description = "Lists the tasks of an app, or of all apps.",
        footer = {"%nExamples:", "  slipway app tasks /shop/cart", "  slipway app tasks"})
final class AppTasks extends ApiCommand {
    @Parameters(paramLabel = "APP", arity = "0..1", description = "Id of the app. Default: all apps.")
    private String id = "";

    AppTasks(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        List<App> apps = id.isEmpty() ? client().apps().list() : List.of(Apps.get(client(), id));
        List<Task> tasks = id.isEmpty() ? client().apps().tasks() : apps.get(0).tasks();
        PortNames names = new PortNames(client(), apps);
        if (json()) {
            terminal().json(Json.array(tasks.stream().map(names::json).toList()));
        } else if (tasks.isEmpty()) {
            terminal()
                    .line("There is no task"
                            + (id.isEmpty()
                                    ? "."
                                    : " of " + Apps.absolute(id) + "; 'slipway app status " + Apps.absolute(id)
                                            + "' shows why."));
        } else {
            AppReport.tasks(tasks, names, now()).forEach(terminal()::line);
        }
    }
}
