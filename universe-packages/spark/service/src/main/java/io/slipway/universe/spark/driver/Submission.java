package io.slipway.universe.spark.driver;

import java.util.List;
import java.util.Map;

/**
 * A request to run a driver.
 *
 * @param resource the address of its jar or Python file; empty if {@code spark.jars} has the main class
 * @param mainClass the class to run; for Python {@link #PYTHON}
 * @param arguments for the program
 * @param properties its Spark configuration
 * @param environment its variables
 */
public record Submission(
        String resource,
        String mainClass,
        List<String> arguments,
        Map<String, String> properties,
        Map<String, String> environment) {
    /** Spark's class that runs Python programs. */
    public static final String PYTHON = "org.apache.spark.deploy.PythonRunner";

    /** Whether a driver that fails is restarted. */
    public static final String SUPERVISE = "spark.driver.supervise";

    /** Copies the collections. */
    public Submission {
        arguments = List.copyOf(arguments);
        properties = Map.copyOf(properties);
        environment = Map.copyOf(environment);
    }

    /** The name of the application. */
    public String name() {
        return properties.getOrDefault("spark.app.name", mainClass);
    }

    public boolean supervised() {
        return properties.getOrDefault(SUPERVISE, "false").equals("true");
    }
}
