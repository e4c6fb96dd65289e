package io.slipway.universe.sparkmanager;

import java.io.File;
import java.util.List;
import java.util.stream.Stream;
import org.apache.spark.SparkContext;

/**
 * Sends PySpark to the executors of a Python driver that runs outside the cluster. Spark expects it to be installed on
 * each machine, and the Spark of agents has only jars.
 */
final class PySparkFiles {
    static final String PATH = "spark.executorEnv.PYTHONPATH";

    private PySparkFiles() {}

    /** Must be called while {@code context} is created: Python reads the settings right after that. */
    static void send(SparkContext context) {

        String path = context.conf().get(PATH, "");
        List<File> archives =
                isCalledFromPython() ? missing(System.getenv().getOrDefault("SPARK_HOME", ""), path) : List.of();
        if (!archives.isEmpty()) {
            archives.forEach(archive -> context.addFile(archive.toURI().toString()));
            context.conf().set(PATH, with(archives, path));
        }
    }

    static boolean isCalledFromPython() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().startsWith("py4j.")));
    }

    /** The archives of a Spark's folder, unless the executors' path has PySpark already. */
    static List<File> missing(String sparkHome, String path) {
        File[] archives = new File(sparkHome, "python/lib").listFiles((folder, name) -> name.endsWith(".zip"));
        return sparkHome.isEmpty() || archives == null || path.contains("pyspark")
                ? List.of()
                : Stream.of(archives).sorted().toList();
    }

    /** Executors have the files of an application in their working folder. */
    static String with(List<File> archives, String path) {
        String names = String.join(":", archives.stream().map(File::getName).toList());
        return path.isEmpty() ? names : names + ":" + path;
    }
}
