package io.slipway.universe.sparkmanager;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.spark.SparkContext;
import org.apache.spark.SparkContext$;
import scala.Option;

/**
 * The main class of drivers that run on the cluster: {@code DriverProgram CLASS ARGUMENT...}. Sets the Spark
 * configuration, runs the class, and stops Spark if the program has not. Exits with code 1 if the program fails, and
 * with 2 if it has no such class.
 */
public final class DriverProgram {
    private static final String PROPERTIES = "SLIPWAY_SPARK_PROPERTIES";

    private static final String PYTHON = "org.apache.spark.deploy.PythonRunner";

    private DriverProgram() {}

    /** Runs the class that is the first argument, with the others. */
    public static void main(String[] args) throws IOException {
        String json = System.getenv().getOrDefault(PROPERTIES, "{}");
        for (Map.Entry<String, JsonNode> one : new ObjectMapper().readTree(json).properties()) {
            System.setProperty(one.getKey(), one.getValue().asText());
        }
        String jars = files(Path.of("jars"), ".jar") + "," + files(Path.of("packages"), ".jar");
        System.setProperty("spark.jars", jars.replaceAll("^,|,$", ""));
        if (args[0].equals(PYTHON)) {
            setPythonFiles();
        }
        createLogFolder(System.getProperty("spark.eventLog.dir", ""));
        createLogFolder(System.getProperty("spark.history.fs.logDirectory", ""));
        System.exit(run(args[0], Arrays.copyOfRange(args, 1, args.length)));
    }

    /** Spark does not create the folder for event logs. Other file systems have their own tools for that. */
    private static void createLogFolder(String address) throws IOException {
        if (address.startsWith("file:")) {
            Files.createDirectories(Path.of(URI.create(address)));
        }
    }

    /** The files of a folder as addresses, which Spark passes on to executors. */
    static String files(Path folder, String ending) throws IOException {
        if (!Files.isDirectory(folder)) {
            return "";
        }
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(file -> file.toString().endsWith(ending))
                    .sorted()
                    .map(file -> file.toAbsolutePath().toUri().toString())
                    .collect(Collectors.joining(","));
        }
    }

    /** Executors get the Python files, too. They start Python with the archives among them, such as PySpark itself. */
    private static void setPythonFiles() throws IOException {
        Path folder = Path.of("python");
        String archives = files(folder, ".zip");
        String all = archives + "," + files(folder, ".py");
        String files = System.getProperty("spark.files", "");
        System.setProperty("spark.files", (files + "," + all).replaceAll("^,+|,+$", ""));
        System.setProperty("spark.submit.pyFiles", archives);
        System.setProperty(
                "spark.executorEnv.PYTHONPATH",
                Stream.of(archives.split(","))
                        .map(address -> address.substring(address.lastIndexOf('/') + 1))
                        .collect(Collectors.joining(":")));
    }

    private static int run(String name, String[] args) {
        Method main;
        try {
            main = Class.forName(name, true, Thread.currentThread().getContextClassLoader())
                    .getMethod("main", String[].class);
        } catch (ClassNotFoundException e) {
            return invalid("there is no class '" + name + "' in the jars of the driver; check --class");
        } catch (NoSuchMethodException e) {
            return invalid("the class '" + name + "' has no method main(String[]); check --class");
        }
        if (!Modifier.isStatic(main.getModifiers())) {
            return invalid("the method main of '" + name + "' is not static; in Scala, it must be in an object");
        }
        try {
            main.invoke(null, (Object) args);
            return 0;
        } catch (InvocationTargetException e) {
            e.getTargetException().printStackTrace();
            return 1;
        } catch (IllegalAccessException e) {
            return invalid("the class '" + name + "' is not public");
        } finally {
            Option<SparkContext> active = SparkContext$.MODULE$.getActive();
            if (active.isDefined()) {
                active.get().stop();
            }
        }
    }

    private static int invalid(String message) {
        System.err.println("slipway: " + message);
        return 2;
    }
}
