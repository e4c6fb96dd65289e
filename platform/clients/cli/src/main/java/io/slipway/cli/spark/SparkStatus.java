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
        Optional<Json> driver = find(spark.drivers(), id);
        Json applications = spark.applications();
        String submission = driver.map(found -> found.get("id").text("")).orElse("");
        List<Json> own = applications.items().stream()
                .filter(one ->
                        driver.isPresent() && one.get("submission").text("").equals(submission))
                .toList();
        if (driver.isEmpty()) {
            own = List.of(find(applications, id).orElseThrow(() -> unknown(id)));
        }
        if (json()) {
            terminal()
                    .json(Json.object().with("driver", driver.orElse(Json.NULL)).with("applications", Json.array(own)));
            return;
        }
        driver.ifPresent(this::print);
        own.forEach(this::printApplication);
    }

    private void print(Json driver) {
        String attempt = driver.get("attempt").number(0) > 1
                ? ", attempt " + driver.get("attempt").number(0)
                : "";
        terminal()
                .line("Driver " + driver.get("id").text("") + " ("
                        + driver.get("name").text("") + ") is "
                        + DriverState.of(driver).name() + " for "
                        + Format.since(driver.get("since").text(""), now()) + attempt
                        + (!isPresent(driver.get("host"))
                                ? ""
                                : " on " + driver.get("host").text("")) + ".");
        if (!driver.get("message").text("").isEmpty()) {
            terminal().line(driver.get("message").text(""));
        }
    }

    private void printApplication(Json application) {
        boolean ended = isPresent(application.get("ended"));
        terminal()
                .line("Application " + application.get("id").text("") + " ("
                        + application.get("name").text("") + ") " + (ended ? "has ended" : "has")
                        + (ended
                                ? ""
                                : " " + SparkList.executors(application) + " executors, and may have "
                                        + Format.count(
                                                application.get("allowedCores").number(0), "core"))
                        + ".");
        if (isPresent(application.get("priority"))) {
            terminal().line("Priority: " + application.get("priority").number(0));
        }
        if (application.get("revocable").equals(Json.of(true))) {
            terminal().line("Its executors run on lent resources.");
        }
        if (!application.get("reason").text("").isEmpty()) {
            terminal().line(application.get("reason").text(""));
        }
        if (isPresent(application.get("ui"))) {
            terminal()
                    .line("UI: " + url() + "/service/" + service() + "/"
                            + application.get("ui").text(""));
        }
        Table table = new Table("EXECUTOR", "STATE", "FOR", "NODE", "CORES", "MEMORY", "");
        for (Json executor : application.get("executors").items()) {
            table.row(
                    String.valueOf(executor.get("id").number(0)),
                    state(executor),
                    Format.since(executor.get("since").text(""), now()),
                    executor.get("host").text(""),
                    String.valueOf(executor.get("cores").number(0)),
                    Format.mebibytes(executor.get("memoryMb").decimal(0)),
                    executor.get("message").text(""));
        }
        table.print(terminal());
    }

    private static State state(Json executor) {
        String state = executor.get("state").text("");
        return switch (state) {
            case "running" -> State.of(true, state);
            case "unreachable" -> State.of(false, state);
            default -> State.pending(state);
        };
    }
}
