package io.slipway.cli.spark;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.client.Spark;
import io.slipway.client.json.Json;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Ends a driver or an application. */
@Command(
        name = "kill",
        description = "Ends a driver or an application, with its executors. A supervised driver is not restarted.",
        footer = {"%nExamples:", "  slipway spark kill driver-1a2b3c4d5e6f"})
final class SparkKill extends ServiceCommand {
    @Parameters(paramLabel = "ID", description = "Driver or application. The beginning of its id is enough.")
    private String id = "";

    SparkKill(Context context) {
        super(context);
    }

    @Override
    void run(Spark spark) {
        Optional<Spark.Driver> driver = find(spark.drivers(), Spark.Driver::id, id);
        String found;
        if (driver.isPresent()) {
            found = driver.get().id();
            Json answer = spark.killDriver(found);
            if (!answer.get("success").flag(false)) {
                throw new CommandException("driver " + found + " cannot be killed: "
                        + answer.get("message").text("") + ".");
            }
        } else {
            found = find(spark.applications(), Spark.Application::id, id)
                    .orElseThrow(() -> unknown(id))
                    .id();
            spark.endApplication(found);
        }
        if (json()) {
            terminal().json(Json.object().with("id", found));
        } else {
            terminal().line((driver.isPresent() ? "Driver " : "Application ") + found + " is being killed.");
        }
    }
}
