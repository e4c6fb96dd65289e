package io.slipway.cli.spark;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.client.Spark;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.Poller;
import io.slipway.runtime.text.TextReader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.Stack;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a program on the cluster. */
@Command(
        name = "submit",
        description = {
            "Runs a program on the cluster, driver included. Options mean the same as in spark-submit.",
            "Files of this machine are uploaded. Everything after FILE is passed to the program."
        },
        preprocessor = SparkSubmit.StopAtFile.class,
        footer = {
            "%nExamples:",
            "  slipway spark submit --class com.example.WordCount words.jar /data/text",
            "  slipway spark submit --wait --num-executors 4 --executor-memory 2g job.jar",
            "  slipway spark submit --supervise --conf spark.sql.shuffle.partitions=64 stream.jar",
            "  slipway spark submit --packages org.postgresql:postgresql:42.7.14 report.jar 2026-12",
            "  slipway spark submit --py-files helpers.zip analysis.py"
        })
final class SparkSubmit extends ServiceCommand {
    private static final Duration ENDLESS = Duration.ofDays(3650);

    /** Options after the program's file are the program's own. */
    static final class StopAtFile implements CommandLine.IParameterPreprocessor {
        @Override
        @SuppressWarnings("JdkObsolete") // picocli's interface
        public boolean preprocess(
                Stack<String> args,
                CommandLine.Model.CommandSpec command,
                CommandLine.Model.@Nullable ArgSpec option,
                Map<String, Object> info) {
            command.parser().stopAtPositional(true);
            return false;
        }
    }

    @Parameters(index = "0", paramLabel = "FILE", description = "Jar or Python file: a path, or a URL for the agents.")
    private String file = "";

    @Parameters(index = "1..*", paramLabel = "ARG", description = "Arguments of the program.")
    private List<String> arguments = new ArrayList<>();

    @Option(names = "--class", paramLabel = "CLASS", description = "Main class. Default: that of the jar's manifest.")
    private @Nullable String mainClass;

    @Option(names = "--name", paramLabel = "NAME", description = "Name of the application. Default: the main class.")
    private @Nullable String name;

    @Option(
            names = {"-c", "--conf"},
            paramLabel = "NAME=VALUE",
            description = "Setting of Spark. Can be given several times.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(names = "--properties-file", paramLabel = "FILE", description = "File with settings of Spark.")
    private @Nullable Path propertiesFile;

    @Option(names = "--env", paramLabel = "NAME=VALUE", description = "Environment variable of the driver.")
    private Map<String, String> environment = new LinkedHashMap<>();

    @Option(names = "--jars", paramLabel = "FILE", split = ",", description = "More jars for driver and executors.")
    private List<String> jars = new ArrayList<>();

    @Mixin
    private LaunchOptions launch = new LaunchOptions();

    @Option(
            names = "--files",
            paramLabel = "FILE",
            split = ",",
            description = "Files for driver and executors; SparkFiles.get finds them.")
    private List<String> files = new ArrayList<>();

    @Option(
            names = "--archives",
            paramLabel = "FILE",
            split = ",",
            description = "The same for archives, which are unpacked. FILE#NAME names the folder.")
    private List<String> archives = new ArrayList<>();

    @Option(names = "--py-files", paramLabel = "FILE", split = ",", description = "More Python files or archives.")
    private List<String> pythonFiles = new ArrayList<>();

    @Mixin
    private SizeOptions size = new SizeOptions();

    @Option(names = "--supervise", description = "Restart the driver when it fails.")
    private boolean supervise;

    @Option(names = "--wait", description = "Show the program's output and wait for its end.")
    private boolean wait;

    SparkSubmit(Context context) {
        super(context);
    }

    @Override
    void run(Spark spark) {
        Map<String, String> properties = properties();
        boolean python = file.endsWith(".py");
        List<String> given = pythonFiles.isEmpty()
                ? Stream.of(properties.getOrDefault("spark.submit.pyFiles", "").split(","))
                        .map(String::strip)
                        .filter(one -> !one.isEmpty())
                        .toList()
                : pythonFiles;
        List<String> pythonArchives = python ? PySpark.with(given, context().environment()) : given;
        List<String> own = new ArrayList<>(List.of(file));
        own.addAll(jars);
        List<Path> local = own.stream()
                .filter(one -> !Upload.isAddress(one))
                .map(Upload::local)
                .toList();
        pythonArchives.stream().filter(one -> !Upload.isAddress(one)).forEach(Upload::local);
        PySpark.version(pythonArchives).ifPresent(version -> properties.put(PySpark.VERSION_PROPERTY, version));
        boolean complete = local.size() == own.size()
                && Stream.of("spark.jars", "spark.jars.packages", "spark.driver.extraClassPath")
                        .noneMatch(properties::containsKey);
        String main = python ? PySpark.RUNNER : MainClass.of(mainClass, local, complete);

        Upload upload = new Upload(spark, terminal());
        List<String> addresses = upload.addresses(own);
        put(properties, "spark.jars", addresses.subList(1, addresses.size()));
        put(properties, "spark.submit.pyFiles", upload.addresses(pythonArchives));
        put(properties, "spark.files", upload.forSpark(files));
        put(properties, "spark.archives", upload.forSpark(archives));
        properties.putIfAbsent("spark.app.name", python ? file.replaceFirst(".*/", "") : main);
        String id = spark.submit(Json.object()
                .with("action", "CreateSubmissionRequest")
                .with("appResource", addresses.get(0))
                .with("mainClass", main)
                .with("appArgs", Json.texts(arguments))
                .with("sparkProperties", object(properties))
                .with("environmentVariables", object(environment)));
        if (wait) {
            follow(spark, id);
        } else if (json()) {
            terminal().json(Json.object().with("id", id));
        } else {
            terminal().line("Driver " + id + " is submitted.");
            terminal()
                    .note("'slipway spark status " + id + "' shows its state, 'slipway spark log " + id
                            + " -f' its output.");
        }
    }

    private static void put(Map<String, String> properties, String name, List<String> values) {
        if (!values.isEmpty()) {
            properties.put(name, String.join(",", values));
        }
    }

    private static Json object(Map<String, String> texts) {
        Json json = Json.object();
        for (Map.Entry<String, String> one : texts.entrySet()) {
            json = json.with(one.getKey(), one.getValue());
        }
        return json;
    }

    /** Options go before {@code --conf}, and those before the file, as with spark-submit. */
    private Map<String, String> properties() {
        Map<String, String> all = new LinkedHashMap<>();
        if (propertiesFile != null) {
            Properties read = new Properties();
            try {
                read.load(new StringReader(new TextReader().read(propertiesFile).text()));
            } catch (IOException | IllegalArgumentException e) {
                throw CommandException.usage("cannot read the settings in " + propertiesFile + ": " + e + ".");
            }
            read.stringPropertyNames()
                    .forEach(one -> all.put(one, read.getProperty(one).strip()));
        }
        all.putAll(settings);
        for (String one : all.keySet()) {
            if (!one.startsWith("spark.")) {
                throw CommandException.usage(
                        "'" + one + "' is no setting of Spark: expected a name that begins with 'spark.'.");
            }
        }
        size.addTo(all);
        launch.addTo(all);
        SizeOptions.add(all, "spark.app.name", name);
        if (supervise) {
            all.put("spark.driver.supervise", "true");
        }
        return all;
    }

    /** Waits for the start, then shows the output until the end. */
    private void follow(Spark spark, String id) {
        String started = new Poller(context())
                .until("driver " + id + " to start", ENDLESS, () -> started(driver(spark, id)), () -> "");
        terminal().note(started);
        Output output = new Output(spark, id, OptionalInt.empty(), "stdout");
        long attempt = 1;
        while (true) {
            Spark.Driver driver = driver(spark, id);
            if (driver.attempt() != attempt) {
                attempt = driver.attempt();
                output.restart();
            }
            if (!json()) {
                terminal().out().print(output.moreIfAny());
                terminal().out().flush();
            }
            if (DriverState.of(driver).ended()) {
                finish(driver, id);
                return;
            }
            context().pause().pause(Poller.INTERVAL);
        }
    }

    private static Spark.Driver driver(Spark spark, String id) {
        return find(spark.drivers(), Spark.Driver::id, id).orElseThrow(() -> unknown(id));
    }

    private static Poller.Status started(Spark.Driver driver) {
        DriverState state = DriverState.of(driver);
        String id = driver.id();
        if (!state.waiting()) {
            return Poller.Status.done(
                    "Driver " + id + " runs on " + driver.host().orElse("the cluster") + ".");
        }
        String message = driver.message();
        return Poller.Status.pending(
                state.name().equals("starting")
                        ? "Driver " + id + " starts on " + driver.host().orElse("")
                        : "Driver " + id + " waits" + (message.isEmpty() ? "" : ": " + message));
    }

    private void finish(Spark.Driver driver, String id) {
        if (json()) {
            terminal().json(driver.json());
        }
        if (!driver.state().equals("finished")) {
            throw new CommandException(
                    "driver " + id + (DriverState.of(driver).failed() ? " has failed" : " was killed")
                            + ": " + driver.message() + ".\n'slipway spark log " + id
                            + " --stderr' shows the output of Spark.");
        }
        terminal().note("Driver " + id + " has finished.");
    }
}
