package io.slipway.cli.spark;

import io.slipway.cli.command.CommandException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options of {@code spark-submit} for the libraries and the JVM of a program, and its priority. */
final class LaunchOptions {
    @Option(
            names = "--packages",
            paramLabel = "COORDINATES",
            description = "Libraries by their Maven coordinates, with commas in between.")
    private @Nullable String packages;

    @Option(
            names = "--exclude-packages",
            paramLabel = "GROUP:ARTIFACT",
            description = "Dependencies of these libraries to leave out, with commas in between.")
    private @Nullable String excluded;

    @Option(
            names = "--repositories",
            paramLabel = "URL",
            description = "Ignored: agents take repositories from their Maven settings.")
    private @Nullable String repositories;

    @Option(
            names = "--driver-class-path",
            paramLabel = "PATH",
            description = "Class path on the driver's machine, before Spark's libraries.")
    private @Nullable String classPath;

    @Option(
            names = "--driver-library-path",
            paramLabel = "PATH",
            description = "Folders with native libraries on the driver's machine.")
    private @Nullable String libraryPath;

    @Option(names = "--driver-java-options", paramLabel = "OPTIONS", description = "Options for the driver's JVM.")
    private @Nullable String javaOptions;

    @Option(names = "--deploy-mode", paramLabel = "MODE", description = "Only 'cluster', which is the default.")
    private String mode = "cluster";

    @Option(
            names = "--priority",
            paramLabel = "N",
            description = "From 0 to 1000: preempts work below, and gives executors up to work above.")
    private @Nullable String priority;

    @Option(names = "--revocable", description = "Run the executors on lent resources.")
    private boolean revocable;

    /** Adds the settings of the options that were given. */
    void addTo(Map<String, String> properties) {
        if (!mode.equals("cluster")) {
            throw CommandException.usage("--deploy-mode is '" + mode + "', expected cluster. For a driver on this"
                    + " machine, run spark-submit with --master spark+slipway://HOST:7070.");
        }
        SizeOptions.add(properties, "spark.slipway.priority", priority);
        SizeOptions.add(properties, "spark.slipway.revocable", revocable ? "true" : null);
        SizeOptions.add(properties, "spark.jars.packages", packages);
        SizeOptions.add(properties, "spark.jars.excludes", excluded);
        SizeOptions.add(properties, "spark.jars.repositories", repositories);
        SizeOptions.add(properties, "spark.driver.extraClassPath", classPath);
        SizeOptions.add(properties, "spark.driver.extraLibraryPath", libraryPath);
        SizeOptions.add(properties, "spark.driver.extraJavaOptions", javaOptions);
    }
}
