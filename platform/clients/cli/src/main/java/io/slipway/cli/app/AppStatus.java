package io.slipway.cli.app;

import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.App;
import io.slipway.client.Overview;
import io.slipway.client.QueueEntry;
import io.slipway.client.Wait;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.Apps;
import io.slipway.deploy.watch.UiLinks;
import io.slipway.deploy.watch.WaitReasons;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows the state of an app, and why it does not start. */
@Command(
        name = "status",
        description =
                "Shows its state: tasks with download progress, why instances are waiting, and" + " the last failure.",
        footer = {"%nExamples:", "  slipway ${PARENT-COMMAND-NAME} status /shop/cart"})
public final class AppStatus extends ApiCommand {
    @Parameters(paramLabel = "ID", description = "Id of the ${PARENT-COMMAND-NAME}.")
    private String id = "";

    AppStatus(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        if (json()) {
            terminal().json(report(Apps.get(client(), noun(), id)));
            return;
        }
        Deployed found = Deployed.get(client(), noun(), id);
        States.report(client(), found, now(), terminal().tableWidth()).forEach(terminal()::line);
        terminal().line("More: " + UiLinks.service(url(), found.id()));
    }

    private Json report(App app) {
        Optional<QueueEntry> queued = client().queue().find(app.id());
        List<String> reasons = queued.map(WaitReasons::of).orElse(List.of());
        int waiting = queued.map(QueueEntry::count).orElse(0);
        return Json.object()
                .with("id", app.id())
                .with(
                        "state",
                        client().overview()
                                .service(app.id())
                                .map(Overview.Service::status)
                                .orElse(""))
                .with("problem", States.outages(client()).getOrDefault(app.id(), ""))
                .with("ready", app.ready())
                .with("instances", app.wanted())
                .with("running", app.running())
                .with("healthy", app.healthy())
                .with("staged", app.staged())
                .with("waiting", waiting)
                .with("reasons", Json.texts(reasons))
                .with(
                        "waitReasons",
                        Json.array(queued.stream()
                                .flatMap(entry -> entry.waitReasons().stream())
                                .map(Wait::json)
                                .toList()))
                .with("tasks", app.json().get("tasks"))
                .with("lastTaskFailure", app.json().get("lastTaskFailure"))
                .with("deployments", Json.texts(app.deployments()));
    }
}
