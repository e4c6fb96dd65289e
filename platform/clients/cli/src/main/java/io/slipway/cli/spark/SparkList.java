package io.slipway.cli.spark;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.State;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Spark;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
        List<Spark.Driver> drivers = new ArrayList<>(spark.drivers());
        List<Spark.Application> applications = new ArrayList<>(spark.applications());
        if (!all) {
            drivers.removeIf(driver -> DriverState.of(driver).ended());
            applications.removeIf(application -> application.ended().isPresent());
        }
        if (json()) {
            terminal()
                    .json(Json.object()
                            .with("drivers", Json.records(drivers))
                            .with("applications", Json.records(applications)));
            return;
        }
        Table table = new Table("ID", "NAME", "STATE", "FOR", "EXECUTORS", "");
        for (Spark.Driver driver : drivers) {
            String id = driver.id();
            Optional<Spark.Application> application = applications.stream()
                    .filter(one -> one.submission().equals(Optional.of(id)))
                    .reduce((first, last) -> last);
            String message = driver.message();
            table.row(
                    id,
                    driver.name(),
                    DriverState.of(driver).cell(),
                    Format.since(driver.since().toString(), now()),
                    application.map(SparkList::executors).orElse("-"),
                    message.isEmpty()
                            ? application.map(Spark.Application::reason).orElse("")
                            : message);
        }
        for (Spark.Application application : applications) {
            if (application.submission().isEmpty()) {
                boolean ended = application.ended().isPresent();
                table.row(
                        application.id(),
                        application.name(),
                        ended ? State.pending("ended") : State.of(true, "running"),
                        Format.since(
                                application
                                        .ended()
                                        .orElse(application.started())
                                        .toString(),
                                now()),
                        executors(application),
                        application.reason());
            }
        }
        if (table.lines().size() == 1) {
            terminal().line("Nothing is running. 'slipway spark submit --help' shows how to start a program.");
            return;
        }
        table.print(terminal());
    }

    static String executors(Spark.Application application) {

        long live = application.executors().stream()
                .filter(one -> !one.state().equals("ended"))
                .count();
        return live + " of " + Math.max(live, application.wanted());
    }
}
