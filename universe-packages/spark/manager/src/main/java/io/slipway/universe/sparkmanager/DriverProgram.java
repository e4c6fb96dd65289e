package io.slipway.universe.sparkmanager;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.spark.SparkContext;
import org.apache.spark.SparkContext$;
import org.apache.spark.util.ChildFirstURLClassLoader;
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
        if (System.getenv().containsKey("SLIPWAY_SPARK_TOKEN")) {
            authenticate();
        }
        List<File> jars = new ArrayList<>(files(System.getProperty("spark.jars", "")));
        Stream.ofNullable(new File("packages").listFiles())
                .flatMap(Stream::of)
                .filter(file -> file.getName().endsWith(".jar"))
                .sorted()
                .forEach(jars::add);
        System.setProperty("spark.jars", addresses(jars));
        if (Boolean.getBoolean("spark.driver.userClassPathFirst")) {
            prefer(jars);
        }
        if (args[0].equals(PYTHON)) {
            setPythonFiles(new File(args[1]), files(args[2]));
        }
        createLogFolder(System.getProperty("spark.eventLog.dir", ""));
        createLogFolder(System.getProperty("spark.history.fs.logDirectory", ""));
        System.exit(run(args[0], Arrays.copyOfRange(args, 1, args.length)));
    }

    /** Whoever reaches the ports of a driver or an executor could otherwise run code in them, without the token. */
    private static void authenticate() {
        if (System.getProperties().putIfAbsent("spark.authenticate", "true") == null) {
            System.getProperties()
                    .putIfAbsent("spark.authenticate.secret", UUID.randomUUID().toString());
        }
    }

    /** Spark does not create the folder for event logs. Other file systems have their own tools for that. */
    private static void createLogFolder(String address) throws IOException {
        if (address.startsWith("file:")) {
            Files.createDirectories(Path.of(URI.create(address)));
        }
    }

    private static List<File> files(String paths) {
        return Stream.of(paths.split(","))
                .filter(path -> !path.isEmpty())
                .map(File::new)
                .toList();
    }

    /** Spark passes the files at such addresses on to executors. */
    private static String addresses(List<File> files) {
        return files.stream().map(file -> file.toPath().toUri().toString()).collect(Collectors.joining(","));
    }

    /** The program gets the classes of these jars where Spark has the same; Spark keeps its own. */
    private static void prefer(List<File> jars) throws IOException {
        URL[] addresses = new URL[jars.size()];
        for (int i = 0; i < addresses.length; i++) {
            addresses[i] = jars.get(i).toURI().toURL();
        }
        Thread.currentThread()
                .setContextClassLoader(new ChildFirstURLClassLoader(addresses, DriverProgram.class.getClassLoader()));
    }

    /** Executors get the Python files, too. They start Python with the archives among them, such as PySpark itself. */
    private static void setPythonFiles(File script, List<File> others) {
        List<File> archives =
                others.stream().filter(file -> !file.getName().endsWith(".py")).toList();
        String all = addresses(
                Stream.concat(Stream.of(script), others.stream()).distinct().toList());
        String given = System.getProperty("spark.files", "");
        System.setProperty("spark.files", given.isEmpty() ? all : given + "," + all);
        System.setProperty("spark.submit.pyFiles", addresses(archives));
        System.setProperty(PySparkFiles.PATH, PySparkFiles.with(archives, System.getProperty(PySparkFiles.PATH, "")));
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
