package io.slipway.universe.spark.http;

import org.jspecify.annotations.Nullable;

/** Processes of different minor releases speak different protocols, and then fail obscurely or wait for ever. */
final class SparkVersion {
    private SparkVersion() {}

    /**
     * @param what {@code Spark} or {@code PySpark}
     * @param program the version that a program has; null if it does not tell
     * @throws IllegalArgumentException if it does not fit that of the service
     */
    static void check(String what, @Nullable String program, String service) {
        String release = service.replaceFirst("^([0-9]+\\.[0-9]+).*", "$1");
        if (program != null && !(program + ".").startsWith(release + ".")) {
            throw new IllegalArgumentException("the program has " + what + " " + program
                    + ", and this service runs Spark " + service + "; set SPARK_HOME to a Spark or PySpark " + release
                    + ", or install another release of the package spark with --package-version");
        }
    }
}
