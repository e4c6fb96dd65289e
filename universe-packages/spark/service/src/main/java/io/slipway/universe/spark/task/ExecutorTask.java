package io.slipway.universe.spark.task;

import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Resources;
import io.slipway.runtime.text.ShellQuote;
import io.slipway.universe.framework.FrameworkTask;
import io.slipway.universe.spark.application.ApplicationSpec;
import io.slipway.universe.spark.application.Executor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes the tasks of executors. The agent fetches Spark, so machines only need Java. */
public final class ExecutorTask {

    static final String SPARK = "spark";

    /** The JVM says on standard error why it cannot start, where the reason of a failure is looked for. */
    private static final String ERRORS = "-XX:+DisplayVMOutputToStderr";

    private static final String MAIN = "org.apache.spark.executor.CoarseGrainedExecutorBackend";

    /** The variable in which the cluster manager passes on {@code spark.executor.extraClassPath}. */
    private static final String EXTRA_CLASS_PATH = "SLIPWAY_SPARK_CLASS_PATH";

    private ExecutorTask() {}

    /** The task of an executor that is launched with an offer. */
    public static TaskInfo of(
            ServiceAddress service, ApplicationSpec application, Executor executor, Offer offer, Resources resources) {
        Map<String, String> environment = new LinkedHashMap<>(application.environment());
        environment.put("SLIPWAY_URL", service.frontDoor());
        environment.put("SPARK_USER", application.user());
        return new TaskInfo(
                // A name of its own: while a node is drained, each executor counts alone.
                FrameworkTask.name(executor.task()),
                new TaskId(executor.task()),
                offer.agentId(),
                resources,
                new CommandInfo(
                        List.of(new CommandInfo.Uri(service.libraries(), false, false, true, SPARK, null)),
                        environment,
                        true,
                        command(application, executor),
                        List.of(),
                        null),
                List.of(),
                null,
                null,
                null,
                Map.of(
                        TaskInfo.JDK_LABEL,
                        jdk(service),
                        TaskInfo.DOOR_LABEL,
                        "agent",
                        "SPARK_APPLICATION",
                        application.id(),
                        "SPARK_EXECUTOR",
                        String.valueOf(executor.id())),
                offer.role());
    }

    /** The Java versions that the service's Spark runs on. */
    public static String jdk(ServiceAddress service) {
        return service.libraries().contains(":spark-sql_2.13:4.1.") ? "17-21" : "17-";
    }

    private static String command(ApplicationSpec application, Executor executor) {
        List<String> java = new ArrayList<>(JavaOptions.SPARK);
        java.add("-Xmx" + executor.profile().heapMb() + "m");
        for (String option : application.javaOptions()) {
            java.add(option.replace("{{APP_ID}}", application.id())
                    .replace("{{EXECUTOR_ID}}", String.valueOf(executor.id())));
        }
        List<String> arguments = List.of(
                MAIN,
                "--driver-url",
                application.driverUrl(),
                "--executor-id",
                String.valueOf(executor.id()),
                "--hostname",
                executor.host(),
                "--cores",
                String.valueOf(executor.profile().cores()),
                "--app-id",
                application.id(),
                "--resourceProfileId",
                String.valueOf(executor.profile().id()));
        return start(java, classPath(application.environment().getOrDefault(EXTRA_CLASS_PATH, "")), arguments);
    }

    /** As in Apache's distribution, only the {@code extraClassPath} comes before Spark's libraries. */
    static List<String> classPath(String extra) {
        return extra.isEmpty() ? List.of(SPARK + "/*") : List.of(extra, SPARK + "/*");
    }

    /** Starts Java with the sandbox as the place for temporary data. */
    static String start(List<String> java, List<String> classPath, List<String> arguments) {
        return String.join(
                "\n",
                "mkdir -p local && SPARK_LOCAL_DIRS=\"$PWD/local\" && export SPARK_LOCAL_DIRS || exit 1",
                "exec \"${JAVA_HOME:+$JAVA_HOME/bin/}java\" " + ShellQuote.ifNeeded(java) + " " + ERRORS + " -cp "
                        + ShellQuote.ifNeeded(String.join(":", classPath)) + " " + ShellQuote.ifNeeded(arguments));
    }
}
