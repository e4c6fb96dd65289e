package io.slipway.cli.spark;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.State;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Spark;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists drivers and applications. */
@Command(
        name = "list",
        description = "Lists the drivers that run on the cluster, and applications whose driver runs elsewhere.",
        footer = {"%nExamples:", "  slipway spark list", "  slipway spark list --all"})
final class SparkList extends ServiceCommand {
    @Option(names = "--all", description = "Also show those that have ended.")
    private boolean all;

    SparkList(Context context) {
        super(context);
    }

    @Override
    void run(Spark spark) {
        List<Json> drivers = new ArrayList<>(spark.drivers().items());
        List<Json> applications = new ArrayList<>(spark.applications().items());
        if (!all) {
            drivers.removeIf(driver -> DriverState.of(driver).ended());
            applications.removeIf(application -> isPresent(application.get("ended")));
        }
        if (json()) {
            terminal()
                    .json(Json.object()
                            .with("drivers", Json.array(drivers))
                            .with("applications", Json.array(applications)));
            return;
        }
        Table table = new Table("ID", "NAME", "STATE", "FOR", "EXECUTORS", "");
        for (Json driver : drivers) {
            String id = driver.get("id").text("");
            Json application = applications.stream()
                    .filter(one -> one.get("submission").text("").equals(id))
                    .reduce((first, last) -> last)
                    .orElse(Json.MISSING);
            String message = driver.get("message").text("");
            table.row(
                    id,
                    driver.get("name").text(""),
                    DriverState.of(driver).cell(),
                    Format.since(driver.get("since").text(""), now()),
                    executors(application),
                    message.isEmpty() ? application.get("reason").text("") : message);
        }
        for (Json application : applications) {
            if (!isPresent(application.get("submission"))) {
                boolean ended = isPresent(application.get("ended"));
                table.row(
                        application.get("id").text(""),
                        application.get("name").text(""),
                        ended ? State.pending("ended") : State.of(true, "running"),
                        Format.since(
                                application.get(ended ? "ended" : "started").text(""), now()),
                        executors(application),
                        application.get("reason").text(""));
            }
        }
        if (table.lines().size() == 1) {
            terminal().line("Nothing is running. 'slipway spark submit --help' shows how to start a program.");
            return;
        }
        table.print(terminal());
    }

    static String executors(Json application) {
        if (application.isMissing()) {
            return "-";
        }
        long live = application.get("executors").items().stream()
                .filter(one -> !one.get("state").text("").equals("ended"))
                .count();
        return live + " of " + Math.max(live, application.get("wanted").number(0));
    }
}
