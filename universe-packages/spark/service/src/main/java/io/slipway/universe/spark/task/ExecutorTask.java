package io.slipway.universe.spark.task;

import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Resources;
import io.slipway.universe.spark.application.ApplicationSpec;
import io.slipway.universe.spark.application.Executor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes the tasks of executors. The agent fetches Spark, so machines only need Java. */
public final class ExecutorTask {
    /** The Java versions that Spark runs on. */
    public static final String JDK = "17-";

    static final String SPARK = "spark";

    /** The JVM says on standard error why it cannot start, where the reason of a failure is looked for. */
    private static final String ERRORS = "-XX:+DisplayVMOutputToStderr";

    private static final String MAIN = "org.apache.spark.executor.CoarseGrainedExecutorBackend";

    private ExecutorTask() {}

    /** The task of an executor that is launched with an offer. */
    public static TaskInfo of(
            ServiceAddress service, ApplicationSpec application, Executor executor, Offer offer, Resources resources) {
        Map<String, String> environment = new LinkedHashMap<>(application.environment());
        environment.put("SLIPWAY_URL", service.frontDoor());
        environment.put("SPARK_USER", application.user());
        return new TaskInfo(
                // A name of its own: while a node is drained, each executor counts alone.
                executor.task(),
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
                        JDK,
                        TaskInfo.DOOR_LABEL,
                        "agent",
                        "SPARK_APPLICATION",
                        application.id(),
                        "SPARK_EXECUTOR",
                        String.valueOf(executor.id())),
                offer.role());
    }

    private static String command(ApplicationSpec application, Executor executor) {
        List<String> java = new ArrayList<>(JavaOptions.SPARK);
        java.add("-Xmx" + executor.profile().heapMb() + "m");
        java.addAll(application.javaOptions());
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
        return start(java, "'" + SPARK + "/*'", arguments);
    }

    /** Starts Java with the sandbox as the place for temporary data. */
    static String start(List<String> java, String classPath, List<String> arguments) {
        return String.join(
                "\n",
                "mkdir -p local && SPARK_LOCAL_DIRS=\"$PWD/local\" && export SPARK_LOCAL_DIRS || exit 1",
                "exec \"${JAVA_HOME:+$JAVA_HOME/bin/}java\" " + Shell.words(java) + " " + ERRORS + " -cp " + classPath
                        + " " + Shell.words(arguments));
    }
}
