package io.slipway.cli.spark;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.State;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Spark;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows a driver or an application with its executors. */
@Command(
        name = "status",
        description = "Shows a driver or an application with its executors, and why it waits or has failed.",
        footer = {"%nExamples:", "  slipway spark status driver-1a2b3c4d5e6f"})
final class SparkStatus extends ServiceCommand {
    @Parameters(paramLabel = "ID", description = "Driver or application. The beginning of its id is enough.")
    private String id = "";

    SparkStatus(Context context) {
        super(context);
    }

    @Override
    void run(Spark spark) {
        Optional<Spark.Driver> driver = find(spark.drivers(), Spark.Driver::id, id);
        List<Spark.Application> applications = spark.applications();
        String submission = driver.map(found -> found.id()).orElse("");
        List<Spark.Application> own = applications.stream()
                .filter(one -> driver.isPresent() && one.submission().orElse("").equals(submission))
                .toList();
        if (driver.isEmpty()) {
            own = List.of(find(applications, Spark.Application::id, id).orElseThrow(() -> unknown(id)));
        }
        if (json()) {
            terminal()
                    .json(Json.object()
                            .with("driver", driver.map(Spark.Driver::json).orElse(Json.NULL))
                            .with("applications", Json.records(own)));
            return;
        }
        driver.ifPresent(this::print);
        own.forEach(this::printApplication);
    }

    private void print(Spark.Driver driver) {
        String attempt = driver.attempt() > 1 ? ", attempt " + driver.attempt() : "";
        terminal()
                .line("Driver " + driver.id() + " ("
                        + driver.name() + ") is "
                        + DriverState.of(driver).name() + " for "
                        + Format.since(driver.since().toString(), now()) + attempt
                        + driver.host().map(host -> " on " + host).orElse("") + ".");
        if (!driver.message().isEmpty()) {
            terminal().line(driver.message());
        }
    }

    private void printApplication(Spark.Application application) {
        boolean ended = application.ended().isPresent();
        terminal()
                .line("Application " + application.id() + " ("
                        + application.name() + ") " + (ended ? "has ended" : "has")
                        + (ended
                                ? ""
                                : " " + SparkList.executors(application) + " executors, and may have "
                                        + Format.count(application.allowedCores(), "core"))
                        + ".");
        if (application.priority().isPresent()) {
            terminal().line("Priority: " + application.priority().get());
        }
        if (application.revocable()) {
            terminal().line("Its executors run on lent resources.");
        }
        if (!application.reason().isEmpty()) {
            terminal().line(application.reason());
        }
        if (application.ui().isPresent()) {
            terminal()
                    .line("UI: " + url() + "/service/" + service() + "/"
                            + application.ui().get());
        }
        Table table = new Table("EXECUTOR", "STATE", "FOR", "NODE", "CORES", "MEMORY", "");
        for (Spark.Executor executor : application.executors()) {
            table.row(
                    String.valueOf(executor.id()),
                    state(executor),
                    Format.since(executor.since().toString(), now()),
                    executor.host(),
                    String.valueOf(executor.cores()),
                    Format.mebibytes((double) executor.memoryMb()),
                    executor.message());
        }
        table.print(terminal());
    }

    private static State state(Spark.Executor executor) {
        String state = executor.state();
        return switch (state) {
            case "running" -> State.of(true, state);
            case "unreachable" -> State.of(false, state);
            default -> State.pending(state);
        };
    }
}
