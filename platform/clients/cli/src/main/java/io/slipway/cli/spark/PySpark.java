package io.slipway.cli.spark;

import io.slipway.cli.command.CommandException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** PySpark's own files, which no Maven repository has: they are taken from the user's copy of Spark. */
final class PySpark {
    /** Spark's class that runs Python programs. */
    static final String RUNNER = "org.apache.spark.deploy.PythonRunner";

    /** The property in which the service gets the version of PySpark. */
    static final String VERSION_PROPERTY = "spark.slipway.pysparkVersion";

    private static final Pattern VERSION = Pattern.compile("__version__.*= *[\"']([0-9]+\\.[0-9]+[^\"']*)");

    private PySpark() {}

    private static boolean isOne(String file) {
        return file.replaceFirst(".*/", "").startsWith("pyspark");
    }

    /** The version of the PySpark among the files; empty if it is not on this machine, or does not tell. */
    static Optional<String> version(List<String> files) {
        return files.stream()
                .filter(file -> isOne(file) && !Upload.isAddress(file))
                .findFirst()
                .flatMap(file -> version(Upload.local(file)));
    }

    private static Optional<String> version(Path archive) {
        try (ZipFile zip = new ZipFile(archive.toFile())) {
            ZipEntry entry = zip.getEntry("pyspark/version.py");
            if (entry == null) {
                return Optional.empty();
            }
            Matcher found =
                    VERSION.matcher(new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
            return found.find() ? Optional.of(found.group(1)) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // Python will say what is wrong with it
        }
    }

    /**
     * The given files, with PySpark and Py4J from {@code SPARK_HOME} if PySpark is not among them.
     *
     * @throws CommandException if PySpark is missing
     */
    static List<String> with(List<String> files, Map<String, String> environment) {
        if (files.stream().anyMatch(PySpark::isOne)) {
            return files;
        }
        Path folder = Path.of(environment.getOrDefault("SPARK_HOME", "")).resolve("python/lib");
        List<String> all = new ArrayList<>(files);
        try (Stream<Path> archives = Files.list(folder)) {
            archives.map(Path::toString)
                    .filter(file -> file.endsWith(".zip"))
                    .sorted()
                    .forEach(all::add);
        } catch (IOException e) {
            throw CommandException.usage("Python programs need PySpark's archives, and there are none in " + folder
                    + ". Set SPARK_HOME to the folder of your Spark, or give them with"
                    + " --py-files pyspark.zip,py4j-src.zip.");
        }
        return all;
    }
}
