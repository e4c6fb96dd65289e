package io.slipway.universe.spark;

import io.slipway.http.jetty.HttpServer;
import io.slipway.http.jetty.HttpServerConfig;
import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import io.slipway.universe.framework.Environment;
import io.slipway.universe.framework.Program;
import io.slipway.universe.spark.http.SparkApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The program: reads the settings from its environment, serves the API and runs the framework.
 */
public final class SparkService {
    private static final Logger LOG = LoggerFactory.getLogger(SparkService.class);
    private static final Pattern VERSION = Pattern.compile("mvn:org\\.apache\\.spark:[^:]+:([^:,?]+)");

    private SparkService() {}

    /** Runs until the process is stopped. */
    public static void main(String[] args) throws InterruptedException {
        Program.run(SparkService::start);
    }

    private static void start(Environment environment) {
        SparkSettings settings = SparkSettings.of(environment);
        LOG.info("{}", settings);
        ThreadEventLoop loop = new ThreadEventLoop("spark", Clock.system(), ThreadEventLoop.DEFAULT_MAILBOX);
        SparkScheduler scheduler = new SparkScheduler(
                settings,
                loop,
                Ids.secure(),
                SavedStateFormat.file(settings.data()),
                settings.task().cluster(),
                settings.task()::gateway);
        FileStore files = new FileStore(settings.data().resolve("files"), settings.uploadBytes(), scheduler::needsFile);
        Metrics metrics = new Metrics();
        SparkMetrics.register(metrics, scheduler);
        HttpServer.start(
                HttpServerConfig.on(
                                settings.task().listensOn(),
                                settings.task().port(),
                                Set.of(settings.task().host()))
                        .withRelayed(SparkApi::isRelayed),
                settings.task()
                        .guard(
                                SparkApi.of(
                                        scheduler,
                                        files,
                                        metrics,
                                        new SparkApi.Content(
                                                version(settings.libraries()),
                                                jar(settings.manager()),
                                                settings.task().address(),
                                                settings.token(),
                                                !settings.history().isEmpty())),
                                request -> SparkApi.isForTasks(request, settings.token())));
        scheduler.start();
        Program.onStop(environment, scheduler::shutDown, "drivers and executors may still run");
    }

    private static String version(String libraries) {
        Matcher found = VERSION.matcher(libraries);
        return found.lookingAt() ? found.group(1) : "unknown";
    }

    private static Path jar(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            List<Path> jars =
                    files.filter(file -> file.toString().endsWith(".jar")).toList();
            if (jars.size() == 1) {
                return jars.get(0);
            }
            throw new ConfigException(
                    List.of("SPARK_MANAGER: the folder " + folder + " has " + jars.size() + " jars, expected one"));
        } catch (IOException e) {
            throw new ConfigException(
                    List.of("SPARK_MANAGER: cannot read the folder " + folder + " with the cluster manager: " + e));
        }
    }
}
