package io.slipway.installerchecks;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/** A Spark program that runs one shell command in its driver and one in an executor. Only they have Spark's classes. */
public final class SparkProbe {
    private SparkProbe() {}

    /** The program. */
    public static void main(String[] commands) throws Exception {
        new ProcessBuilder("sh", "-c", commands[0]).inheritIO().start().waitFor();
        Class<?> contexts = Class.forName("org.apache.spark.api.java.JavaSparkContext");
        try (AutoCloseable context = (AutoCloseable) contexts.getConstructor().newInstance()) {
            Object rows =
                    contexts.getMethod("parallelize", List.class, int.class).invoke(context, List.of(), 1);
            Class<?> type = Class.forName("org.apache.spark.api.java.JavaRDDLike");
            type.getMethod("count")
                    .invoke(type.getMethod("pipe", List.class).invoke(rows, List.of("sh", "-c", commands[1])));
        }
    }

    static Path jar(Path folder) throws IOException {
        String entry = SparkProbe.class.getName().replace('.', '/') + ".class";
        Path jar = folder.resolve("probe.jar");
        try (InputStream code = SparkProbe.class.getResourceAsStream("/" + entry);
                JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new JarEntry(entry));
            code.transferTo(out);
        }
        return jar;
    }
}
