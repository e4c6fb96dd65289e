package io.slipway.universe.sparkmanager;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import org.apache.spark.SecurityManager;
import org.apache.spark.SparkConf;
import org.apache.spark.SparkContext;
import org.apache.spark.resource.ResourceProfile;
import org.apache.spark.resource.ResourceProfile$;
import org.apache.spark.rpc.RpcEndpointAddress;
import org.apache.spark.scheduler.cluster.CoarseGrainedSchedulerBackend;
import org.apache.spark.util.Utils;
import scala.Tuple2;
import scala.collection.immutable.Map$;
import scala.jdk.javaapi.CollectionConverters;

/** Describes an application and the executors that it wants, as the Spark service expects it. */
final class ApplicationJson {

    private ApplicationJson() {}

    /** The part that stays the same. Must be called while {@code context} is created. */
    static ObjectNode description(SparkContext context) {
        SparkConf conf = context.conf();
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("name", context.appName());
        json.put("user", context.sparkUser());
        json.put("sparkVersion", context.version());
        json.put("python", PySparkFiles.isCalledFromPython());
        json.put(
                "driver",
                new RpcEndpointAddress(
                                conf.get("spark.driver.host"),
                                Integer.parseInt(conf.get("spark.driver.port")),
                                CoarseGrainedSchedulerBackend.ENDPOINT_NAME())
                        .toString());
        json.put("ui", context.uiWebUrl().isDefined() ? context.uiWebUrl().get() : "");
        json.put("submission", conf.get("spark.slipway.submission", ""));
        json.put("maxCores", maxCores(conf));
        javaOptions(conf, json.putArray("javaOptions"));
        ObjectNode environment = json.putObject("environment");
        environment(conf).forEach(environment::put);
        SecurityManager security = context.env().securityManager();
        if (security.isAuthenticationEnabled()) {
            environment.put(SecurityManager.ENV_AUTH_SECRET(), security.getSecretKey());
        }
        ObjectNode settings = json.putObject("settings");
        for (String name : new String[] {"spark.slipway.priority", "spark.slipway.revocable"}) {
            settings.put(name, conf.get(name, ""));
        }
        json.set("attributes", attributes(conf.get("spark.slipway.executor.attributes", "")));
        return json;
    }

    /** The variables of executors, with the paths that must be set before their JVM starts. */
    static Map<String, String> environment(SparkConf conf) {
        Map<String, String> environment = new TreeMap<>();
        CollectionConverters.asJava(conf.getExecutorEnv()).forEach(one -> environment.put(one._1(), one._2()));
        Map.of("extraClassPath", "SLIPWAY_SPARK_CLASS_PATH", "extraLibraryPath", "LD_LIBRARY_PATH")
                .forEach((setting, variable) -> {
                    String path = conf.get("spark.executor." + setting, "");
                    if (!path.isEmpty()) {
                        environment.merge(variable, path, (given, extra) -> extra + ":" + given);
                    }
                });
        return environment;
    }

    private static int maxCores(SparkConf conf) {
        String text = conf.get("spark.cores.max", "0");
        if (!text.matches("\\d{1,7}")) {
            throw new IllegalArgumentException(
                    "spark.cores.max is '" + text + "', expected a whole number of cores such as 8");
        }
        return Integer.parseInt(text);
    }

    /** What an executor must know before it can ask its driver for the rest. */
    private static void javaOptions(SparkConf conf, ArrayNode options) {
        for (Tuple2<String, String> one : conf.getAll()) {
            if (SparkConf.isExecutorStartupConf(one._1())) {
                options.add("-D" + one._1() + "=" + one._2());
            }
        }
        for (String name : new String[] {"spark.executor.defaultJavaOptions", "spark.executor.extraJavaOptions"}) {
            CollectionConverters.asJava(Utils.splitCommandString(conf.get(name, "")))
                    .forEach(options::add);
        }
    }

    /** Reads {@code zone:a;disk:ssd}. */
    static ObjectNode attributes(String text) {
        ObjectNode attributes = JsonNodeFactory.instance.objectNode();
        for (String one : text.split(";")) {
            if (!one.isBlank()) {
                String[] parts = one.split(":", 2);
                attributes.put(parts[0].strip(), parts.length == 1 ? "" : parts[1].strip());
            }
        }
        return attributes;
    }

    /** Adds what the application wants now. */
    static JsonNode request(
            ObjectNode description, SparkConf conf, Map<ResourceProfile, Integer> wanted, Collection<String> released) {
        ObjectNode json = description.deepCopy();
        ArrayNode executors = json.putArray("executors");
        boolean python = description.path("python").asBoolean();
        wanted.forEach((profile, count) ->
                executors.add(executor(profile, conf, python).put("count", count)));
        ArrayNode ids = json.putArray("released");
        released.forEach(id -> ids.add(Integer.parseInt(id)));
        return json;
    }

    static ObjectNode executor(ResourceProfile profile, SparkConf conf, boolean python) {
        ResourceProfile.ExecutorResourcesOrDefaults size = ResourceProfile$.MODULE$.getResourcesForClusterManager(
                profile.id(),
                profile.executorResources(),
                conf.getSizeAsMb("spark.executor.minMemoryOverhead", "384m"),
                conf.getDouble("spark.executor.memoryOverheadFactor", 0.1),
                conf,
                python,
                Map$.MODULE$.<String, String>empty());
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("profile", profile.id());
        json.put("cores", size.cores().isDefined() ? ((Number) size.cores().get()).intValue() : 1);
        json.put("heapMb", size.executorMemoryMiB());
        json.put("memoryMb", size.totalMemMiB());

        return json;
    }
}
