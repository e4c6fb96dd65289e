package io.slipway.universe.spark.application;

/** The default for {@code spark.cores.max}: equal parts of half the cluster, so that other programs find room. */
final class FairPart {
    private FairPart() {}

    /**
     * The cores for each application.
     *
     * @param cpus all CPUs of the cluster
     * @param applications how many share them
     */
    static int cores(double cpus, int applications) {
        return Math.max(1, (int) (cpus / 2 / Math.max(1, applications)));
    }
}
