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
import io.slipway.universe.framework.FrameworkTask;
import io.slipway.universe.spark.driver.Driver;
import io.slipway.universe.spark.driver.Submission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Describes the tasks of drivers. The program runs in a small main class of the cluster manager, which sets its
 * configuration and stops Spark at the end.
 */
public final class DriverTask {
    /** The path of the cluster manager's jar in the service's API. */
    public static final String MANAGER = "/v1/slipway-spark.jar";

    /** The variable with the Spark configuration of a driver, as JSON. */
    private static final String PROPERTIES = "SLIPWAY_SPARK_PROPERTIES";

    private static final Logger LOG = LoggerFactory.getLogger(DriverTask.class);
    private static final String MAIN = "io.slipway.universe.sparkmanager.DriverProgram";
    private static final String JAVA_OPTIONS = "spark.driver.extraJavaOptions";
    private static final String DEFAULT_OPTIONS = "spark.driver.defaultJavaOptions";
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
     * @throws IllegalArgumentException if a setting cannot be read or honoured
     */
    public static void check(Submission submission) {
        SubmissionRules.check(submission);
        for (String name : List.of(DEFAULT_OPTIONS, JAVA_OPTIONS)) {
            List<String> unused = javaOptions(submission, name);
        }
    }

    private static List<String> javaOptions(Submission submission, String name) {
        return JavaOptions.split(name, submission.properties().getOrDefault(name, ""));
    }

    /** The paths of the program's own jars, the main one first. */
    private static List<String> jars(Submission submission) {
        return DriverFiles.paths(
                        "jars", submission.resource(), submission.properties().getOrDefault("spark.jars", ""))
                .stream()
                .filter(path -> !isPython(path))
                .toList();
    }

    /** The task of a driver that is launched with an offer. */
    public static TaskInfo of(ServiceAddress service, Driver driver, Offer offer, Resources resources) {
        Submission submission = driver.submission();
        return new TaskInfo(
                FrameworkTask.name(driver.task()),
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
                        secrets(service)),
                List.of(),
                null,
                new KillPolicy(GRACE),
                null,
                labels(service, driver),
                offer.role());
    }

    private static Map<String, String> labels(ServiceAddress service, Driver driver) {
        Map<String, String> labels = new HashMap<>(Map.of(
                TaskInfo.JDK_LABEL,
                ExecutorTask.jdk(service),
                TaskInfo.DOOR_LABEL,
                "agent",
                "SPARK_DRIVER",
                driver.id()));
        if (!driver.submission().supervised()) { // else it starts again elsewhere, and may never end
            labels.put(TaskInfo.FINISHES_LABEL, "Spark driver " + driver.id());
        }
        return labels;
    }

    private static CommandSecrets secrets(ServiceAddress service) {
        Map<String, String> variables = new TreeMap<>(service.driverSecrets());
        if (!service.tokenSecret().isEmpty()) {
            variables.put("SLIPWAY_SPARK_TOKEN", service.tokenSecret());
        }
        return new CommandSecrets(variables, Map.of());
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
        DriverFiles.packages(properties)
                .ifPresent(packages -> files.add(new CommandInfo.Uri(packages, false, false, true, "packages", null)));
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
        properties.put("spark.jars", String.join(",", jars(submission)));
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
        String libraries = properties.getOrDefault("spark.driver.extraLibraryPath", "");
        if (!libraries.isEmpty()) {
            environment.merge("LD_LIBRARY_PATH", libraries, (given, extra) -> extra + ":" + given);
        }
        environment.put("SPARK_LOCAL_IP", driver.host()); // else its UI listens on all addresses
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
        try {
            java.addAll(javaOptions(submission, DEFAULT_OPTIONS));
        } catch (IllegalArgumentException e) { // 0.1.0 has stored submissions without reading this setting
            LOG.warn("Driver {} starts without its default options: {}", driver.id(), e.getMessage());
        }
        java.addAll(javaOptions(submission, JAVA_OPTIONS));
        List<String> arguments = new ArrayList<>();
        arguments.add(MAIN);
        arguments.add(submission.mainClass());
        if (submission.mainClass().equals(Submission.PYTHON)) {
            for (String files : List.of(submission.resource(), properties.getOrDefault(PYTHON_FILES, ""))) {
                arguments.add(String.join(",", DriverFiles.paths(PYTHON_FOLDER, files)));
            }
        }
        arguments.addAll(submission.arguments());
        List<String> classPath =
                new ArrayList<>(ExecutorTask.classPath(properties.getOrDefault("spark.driver.extraClassPath", "")));
        classPath.add("manager/*");
        classPath.addAll(jars(submission));
        classPath.add("packages/*");
        return ExecutorTask.start(java, classPath, arguments);
    }
}
