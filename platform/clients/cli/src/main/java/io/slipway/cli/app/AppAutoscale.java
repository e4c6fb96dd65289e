package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.App;
import io.slipway.client.Autoscaling;
import io.slipway.client.Change;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.Apps;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.Format;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows and changes how apps are autoscaled. */
@Command(
        name = "autoscale",
        description = {
            "Lets the number of instances follow the load, or shows what the autoscaler decides and why.",
            "Options change only what they name. No task is restarted."
        },
        footer = {
            "%nExamples:",
            "  slipway ${PARENT-COMMAND-NAME} autoscale /shop/cart --min 2 --max 20 --cpu 70",
            "  slipway ${PARENT-COMMAND-NAME} autoscale /shop/cart --requests 50 --without cpu",
            "  slipway ${PARENT-COMMAND-NAME} autoscale /shop/cart --schedule 'mon-fri 08:00-18:00 UTC=10'",
            "  slipway ${PARENT-COMMAND-NAME} autoscale /bill --max 12 --lag 1000 --topic orders --group bill",
            "  slipway ${PARENT-COMMAND-NAME} autoscale /mail --max 8 --query 'sum(queued)' --per-instance 30",
            "  slipway ${PARENT-COMMAND-NAME} autoscale /shop/cart",
            "  slipway ${PARENT-COMMAND-NAME} autoscale /shop/cart --off"
        })
public final class AppAutoscale extends ApiCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "ID",
            description = "Id of the ${PARENT-COMMAND-NAME}. Default: list all that are autoscaled.")
    private @Nullable String id;

    @Mixin
    private AutoscaleOptions options = new AutoscaleOptions();

    @Option(names = "--off", description = "End autoscaling. The instances stay.")
    private boolean off;

    @Option(names = "--force", description = "Cancel another deployment that is changing it.")
    private boolean force;

    AppAutoscale(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        boolean changes = options.any();
        if (off && changes) {
            throw CommandException.usage(
                    "--off ends autoscaling, so it cannot be combined with options that change it.");
        }
        if (id == null && (off || changes)) {
            throw CommandException.usage(
                    "APP is missing: name the app, such as 'slipway app autoscale /shop/cart --max 10 --cpu 70'.");
        }
        if (id == null) {
            list();
        } else if (off || changes) {
            change(find(id));
        } else {
            show(find(id));
        }
    }

    private void change(App app) {
        Json present = app.json().get("autoscale");
        Json policy = off ? Json.object() : options.applyTo(present.isObject() ? present : Json.object());
        if (!off) {
            AutoscaleOptions.checkComplete(policy);
        }
        Change change = app.isPod()
                ? client().pods()
                        .autoscale(
                                client().pods().find(app.id()).orElseThrow(() -> Apps.unknown(client(), app.id())),
                                policy,
                                force)
                : client().apps().update(app.id(), Json.object().with("autoscale", policy), force);
        if (json()) {
            terminal()
                    .json(Json.object()
                            .with("id", app.id())
                            .with("version", change.version())
                            .with("autoscale", off ? Json.NULL : policy));
        } else if (off) {
            terminal()
                    .line((app.isPod() ? "Pod " : "App ") + app.id() + " is not autoscaled; it keeps "
                            + Format.count(app.instances(), "instance") + ".");
        } else {
            terminal()
                    .line((app.isPod() ? "Pod " : "App ") + app.id() + " is autoscaled from " + range(policy)
                            + " instances. 'slipway " + Apps.noun(app) + " autoscale " + app.id()
                            + "' shows the decisions.");
        }
    }

    private static String range(Json policy) {
        return policy.get("min").number(1) + " to " + policy.get("max").number(0);
    }

    private void list() {
        List<Autoscaling> apps = client().apps().autoscaled();
        if (json()) {
            terminal().json(Json.records(apps));
        } else if (apps.isEmpty()) {
            terminal().line("No app is autoscaled. See 'slipway app autoscale --help'.");
        } else {
            Table table = new Table("APP", "INSTANCES", "RANGE", "RULE", "REASON");
            for (Autoscaling app : apps) {
                table.row(
                        app.id(),
                        Format.number(app.instances()),
                        range(app.autoscale()),
                        app.decision().map(Autoscaling.Decision::rule).orElse("-"),
                        reason(app.decision()));
            }
            table.print(terminal());
        }
    }

    private static String reason(Optional<Autoscaling.Decision> decision) {
        return EscapedText.line(decision.map(Autoscaling.Decision::reason).orElse("none yet"));
    }

    private void show(App found) {
        String app = found.id();
        Autoscaling status = client().apps().autoscaled().stream()
                .filter(one -> one.id().equals(app))
                .findFirst()
                .orElseThrow(() ->
                        new CommandException(Apps.noun(found) + " " + app + " is not autoscaled. Start with 'slipway "
                                + Apps.noun(found) + " autoscale " + app + " --max 10 --cpu 70'."));
        if (json()) {
            terminal().json(status.json());
            return;
        }
        Json policy = status.autoscale();
        terminal()
                .line(app + ": " + Format.count(status.instances(), "instance") + ", autoscaled from " + range(policy));
        for (Json period : policy.get("schedule").items()) {
            terminal()
                    .line("Schedule: at least " + period.get("min").number(0) + " on "
                            + period.get("days").text("") + " "
                            + period.get("from").text("") + "-"
                            + period.get("to").text("") + " "
                            + period.get("timezone").text(""));
        }
        terminal().line("Last decision: " + reason(status.decision()));
        List<Autoscaling.Scaling> changes = status.changes();
        if (!changes.isEmpty()) {
            Table table = new Table("CHANGED", "FROM", "TO", "REASON");
            changes.forEach(change -> table.row(
                    change.at(),
                    Format.number(change.from()),
                    Format.number(change.to()),
                    EscapedText.line(change.reason())));
            terminal().line("");
            table.print(terminal());
        }
    }

    private App find(String given) {
        return Apps.get(client(), noun(), given);
    }
}
