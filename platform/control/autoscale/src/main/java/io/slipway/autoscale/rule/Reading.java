package io.slipway.autoscale.rule;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.OptionalInt;

/**
 * How many instances one metric asks for. The calculation is that of Kubernetes' horizontal pod autoscaler.
 *
 * @param metric its name in the definition
 * @param wanted empty if there is no data
 * @param text the values, or why there are none
 */
public record Reading(String metric, OptionalInt wanted, String text) {
    /** A value that differs from its target by at most this share changes nothing. */
    private static final double TOLERANCE = 0.1;

    /** Rounding errors must not add an instance. */
    private static final double EPSILON = 1e-9;

    /**
     * What the average of a metric should be.
     *
     * @param unit follows numbers in messages
     * @param busy what an instance without a value is assumed to have before the app shrinks
     */
    public record Target(String metric, String unit, double value, double busy) {
        /** In percent of what an instance has asked for. */
        public static Target percent(String metric, double value) {
            return new Target(metric, " %", value, Math.max(100, value));
        }

        /** Any other. */
        public static Target of(String metric, String unit, double value) {
            return new Target(metric, unit, value, value);
        }
    }

    /** No data. */
    public static Reading none(String metric, String why) {
        return new Reading(metric, OptionalInt.empty(), "no data: " + why);
    }

    /** For a metric of instances while the app should have none, which leaves the decision to the others. */
    public static Reading idle(String metric) {
        return new Reading(metric, OptionalInt.of(0), "no instances");
    }

    /**
     * For a metric that each instance has.
     *
     * @param load with at least one value
     * @param instances how many the app should have now
     */
    public static Reading average(Target target, Load load, int instances) {
        int count = load.measured().size();
        double average = sum(load.measured()) / count;
        int wanted = wanted(target, load, instances);
        String text = number(average) + target.unit() + " on " + count + (count == 1 ? " instance" : " instances")
                + (load.missing() > 0 ? ", " + load.missing() + " without data" : "")
                + (load.warming() > 0 ? ", " + load.warming() + " warming up" : "")
                + (load.pending() > 0 ? ", " + load.pending() + " not ready" : "")
                + ", target " + number(target.value()) + target.unit();
        if (wanted > instances && !load.outdated().isEmpty()) {
            // A new version that is broken must not be scaled to the maximum.
            double old = sum(load.outdated()) / load.outdated().size();
            int most = isTolerated(old / target.value())
                    ? instances
                    : Math.max(instances, ceil(old / target.value() * instances));
            text += most < wanted ? ", but the earlier version has " + number(old) + target.unit() : "";
            wanted = Math.min(wanted, most);
        }
        return new Reading(target.metric(), OptionalInt.of(wanted), text);
    }

    /** Instances without a value are assumed to speak against a change. */
    private static int wanted(Target target, Load load, int instances) {
        double sum = sum(load.measured());
        boolean up = sum / load.measured().size() > target.value();
        int count = load.measured().size() + load.missing() + load.warming() + (up ? load.pending() : 0);
        double assumed = up ? sum : sum + load.missing() * target.busy() + load.warming() * target.value();
        double ratio = assumed / count / target.value();
        if (isTolerated(ratio) || up != (ratio > 1)) {
            return instances;
        }
        int wanted = ceil(ratio * count);
        return up ? Math.max(instances, wanted) : Math.min(instances, wanted);
    }

    /** For work that the instances share, of which one can do {@code perInstance}. */
    public static Reading total(String metric, double total, double perInstance, int instances) {
        boolean stays = instances > 0 && isTolerated(total / (perInstance * instances));
        return new Reading(
                metric,
                OptionalInt.of(stays ? instances : ceil(total / perInstance)),
                number(total) + " in all, " + number(perInstance) + " for each instance");
    }

    /** For the lag of a consumer group, in which consumers without a partition would be idle. */
    public static Reading lag(double lag, int partitions, double perInstance, int instances) {
        Reading all = total("kafka", lag, perInstance, instances);
        boolean capped = all.wanted.orElseThrow() > partitions;
        return new Reading(
                all.metric,
                capped ? OptionalInt.of(partitions) : all.wanted,
                "lag " + all.text + (capped ? ", but the topic has only " + partitions + " partitions" : ""));
    }

    private static boolean isTolerated(double ratio) {
        return Math.abs(1 - ratio) <= TOLERANCE + EPSILON;
    }

    private static int ceil(double value) {
        return value > 0 ? Math.max(1, (int) Math.ceil(value - EPSILON)) : 0;
    }

    private static double sum(List<Double> values) {
        return values.stream().mapToDouble(Double::doubleValue).sum();
    }

    private static String number(double value) {
        return Math.abs(value) >= 100
                ? String.valueOf(Math.round(value))
                : BigDecimal.valueOf(value)
                        .round(new MathContext(3))
                        .stripTrailingZeros()
                        .toPlainString();
    }
}
