package io.slipway.marathonapi;

/**
 * Limits for the number of instances during a deployment, as fractions of the desired number.
 *
 * @param minimumHealthCapacity fraction that stays healthy, 0 to 1
 * @param maximumOverCapacity fraction that may run in addition, 0 to 1
 */
public record UpgradeStrategy(double minimumHealthCapacity, double maximumOverCapacity) {
    /** All instances stay healthy, and up to twice as many run. */
    public static final UpgradeStrategy DEFAULT = new UpgradeStrategy(1.0, 1.0);

    /** For apps with persistent volumes: half of the instances stay healthy, and no additional ones run. */
    public static final UpgradeStrategy RESIDENT = new UpgradeStrategy(0.5, 0.0);
}
