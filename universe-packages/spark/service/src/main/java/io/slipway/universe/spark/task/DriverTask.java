package io.slipway.universe.spark.task;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.slipway.json.Json;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.CommandSecrets;
import io.slipway.mesosapi.KillPolicy;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Resources;
import io.slipway.universe.spark.driver.Driver;
import io.slipway.universe.spark.driver.Submission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Describes the tasks of drivers. The program runs in a small main class of the cluster manager, which sets its
 * configuration and stops Spark at the end.
 */
public final class DriverTask {
    /** The path of the cluster manager's jar in the service's API. */
    public static final String MANAGER = "/v1/slipway-spark.jar";

    /** The variable with the Spark configuration of a driver, as JSON. */
    private static final String PROPERTIES = "SLIPWAY_SPARK_PROPERTIES";

    private static final String MAIN = "io.slipway.universe.sparkmanager.DriverProgram";
    private static final String JAVA_OPTIONS = "spark.driver.extraJavaOptions";
    private static final String PYTHON_FILES = "spark.submit.pyFiles";
    private static final String PYTHON_FOLDER = "python";
    private static final Duration GRACE = Duration.ofSeconds(10);

    /** They describe the machine of the user who submits. */
    private static final Set<String> NOT_COPIED = Set.of(
            "spark.master",
            "spark.submit.deployMode",
            "spark.driver.host",
            "spark.driver.bindAddress",
            "spark.jars",
            "spark.jars.packages",
            "spark.jars.excludes",
            PYTHON_FILES,
            JAVA_OPTIONS,
            "spark.driver.extraClassPath",
            "spark.master.rest.enabled");

    private DriverTask() {}

    /**
     * Checks what {@link #of} will need.
     *
     * @throws IllegalArgumentException if the Java options of the driver cannot be read
     */
    public static void check(Submission submission) {
        List<String> unused = javaOptions(submission);
    }

    private static List<String> javaOptions(Submission submission) {
        return JavaOptions.split(JAVA_OPTIONS, submission.properties().getOrDefault(JAVA_OPTIONS, ""));
    }

    /** The task of a driver that is launched with an offer. */
    public static TaskInfo of(ServiceAddress service, Driver driver, Offer offer, Resources resources) {
        Submission submission = driver.submission();
        return new TaskInfo(
                driver.task(),
                new TaskId(driver.task()),
                offer.agentId(),
                resources,
                new CommandInfo(
                        files(service, submission),
                        environment(service, driver),
                        true,
                        command(driver),
                        List.of(),
                        null,
                        service.tokenSecret().isEmpty()
                                ? CommandSecrets.NONE
                                : new CommandSecrets(Map.of("SLIPWAY_SPARK_TOKEN", service.tokenSecret()), Map.of())),
                List.of(),
                null,
                new KillPolicy(GRACE),
                null,
                Map.of(TaskInfo.JDK_LABEL, ExecutorTask.JDK, TaskInfo.DOOR_LABEL, "agent", "SPARK_DRIVER", driver.id()),
                offer.role());
    }

    private static List<CommandInfo.Uri> files(ServiceAddress service, Submission submission) {
        Map<String, String> properties = submission.properties();
        List<CommandInfo.Uri> files = new ArrayList<>();
        files.add(new CommandInfo.Uri(service.libraries(), false, false, true, ExecutorTask.SPARK, null));
        files.add(file(service.api() + MANAGER, "manager"));
        Set<String> jars = DriverFiles.fetched(submission.resource(), properties.getOrDefault("spark.jars", ""));
        jars.forEach(jar -> files.add(file(jar, isPython(jar) ? PYTHON_FOLDER : "jars")));
        DriverFiles.fetched(properties.getOrDefault(PYTHON_FILES, ""))
                .forEach(one -> files.add(file(one, PYTHON_FOLDER)));
        String packages = properties.getOrDefault("spark.jars.packages", "").replaceAll("\\s", "");
        if (!packages.isEmpty()) {
            files.add(new CommandInfo.Uri(
                    "mvn:" + packages + "?exclude=" + DriverFiles.PROVIDED, false, false, true, "packages", null));
        }
        return files;
    }

    private static boolean isPython(String file) {
        return file.endsWith(".py");
    }

    private static CommandInfo.Uri file(String address, String folder) {
        return new CommandInfo.Uri(address, false, false, true, folder + "/" + DriverFiles.name(address), null);
    }

    private static Map<String, String> environment(ServiceAddress service, Driver driver) {
        Submission submission = driver.submission();
        Map<String, String> properties = new TreeMap<>();
        submission.properties().forEach((name, value) -> {
            if (name.startsWith("spark.") && !NOT_COPIED.contains(name)) {
                properties.put(name, value);
            }
        });
        properties.put("spark.master", "slipway://" + service.api().replaceFirst("^http://", ""));
        properties.put("spark.slipway.service", service.api());
        properties.put("spark.slipway.submission", driver.id());
        properties.put("spark.submit.deployMode", "client");
        properties.put("spark.driver.host", driver.host());
        properties.put("spark.app.name", submission.name());
        properties.putIfAbsent("spark.ui.port", "0");
        if (!service.history().isEmpty()) {
            properties.putIfAbsent("spark.eventLog.enabled", "true");
            properties.putIfAbsent("spark.eventLog.dir", service.history());
        }
        Map<String, String> environment = new LinkedHashMap<>();
        submission.environment().forEach((name, value) -> {
            if (!name.startsWith("SPARK_") || name.equals("SPARK_USER")) { // the others describe the user's machine
                environment.put(name, value);
            }
        });
        environment.put("SLIPWAY_URL", service.frontDoor());
        environment.put(PROPERTIES, Json.object().setAll(json(properties)).toString());
        return environment;
    }

    private static Map<String, JsonNode> json(Map<String, String> texts) {
        Map<String, JsonNode> nodes = new TreeMap<>();
        texts.forEach((name, value) -> nodes.put(name, TextNode.valueOf(value)));
        return nodes;
    }

    private static String command(Driver driver) {
        Submission submission = driver.submission();
        Map<String, String> properties = submission.properties();
        List<String> java = new ArrayList<>(JavaOptions.SPARK);
        java.add("-Xmx" + driver.size().heapMb() + "m");
        java.addAll(javaOptions(submission));
        List<String> arguments = new ArrayList<>();
        arguments.add(MAIN);
        arguments.add(submission.mainClass());
        if (submission.mainClass().equals(Submission.PYTHON)) {
            arguments.add(PYTHON_FOLDER + "/" + DriverFiles.name(submission.resource()));
            arguments.add(DriverFiles.fetched(properties.getOrDefault(PYTHON_FILES, "")).stream()
                    .map(file -> PYTHON_FOLDER + "/" + DriverFiles.name(file))
                    .collect(Collectors.joining(",")));
        }
        arguments.addAll(submission.arguments());
        String classPath = String.join(
                ":",
                DriverFiles.classPath(
                        submission.resource(),
                        properties.getOrDefault("spark.jars", ""),
                        properties.getOrDefault("spark.driver.extraClassPath", "")));
        return ExecutorTask.start(java, Shell.quoted(classPath), arguments);
    }
}
