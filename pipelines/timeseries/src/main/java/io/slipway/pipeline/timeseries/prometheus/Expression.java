package io.slipway.pipeline.timeseries.prometheus;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** An expression of PromQL. */
interface Expression {
    /** Reads the samples of a selector between two times; the first is not included. The end of a series is NaN. */
    interface Source {
        Map<Map<String, String>, Samples> read(Selector selector, long afterMs, long untilMs, boolean withEnds);
    }

    /** The values for all steps. A number is one series without labels. */
    List<Series> evaluate(Steps steps, Source source);

    /** Whether the result is a number and not a set of series. */
    default boolean isNumber() {
        return false;
    }

    /** The values of a number for all steps. */
    static double[] number(Expression number, Steps steps, Source source) {
        return number.evaluate(steps, source).get(0).values();
    }

    /** A number that depends on the time of the step, or on nothing. */
    record Scalar(TimeFunction function) implements Expression {
        /** The value at a time in seconds. */
        interface TimeFunction {
            double at(double seconds);
        }

        @Override
        public List<Series> evaluate(Steps steps, Source source) {
            var values = new double[steps.count()];
            Arrays.setAll(values, i -> function.at(steps.at(i) / 1000.0));
            return List.of(new Series(Map.of(), values));
        }

        @Override
        public boolean isNumber() {
            return true;
        }
    }

    /** A text, which some functions need. */
    record Text(String value) implements Expression {
        @Override
        public List<Series> evaluate(Steps steps, Source source) {
            throw new IllegalArgumentException("\"" + value + "\" is a text, expected a metric or a number");
        }
    }

    /** What has several samples for each step: a selector with a range, or a subquery. */
    interface Range extends Expression {
        /** 0 without a range. */
        long rangeMs();

        long offsetMs();

        /** All samples for the steps and the ranges before them. */
        Map<Map<String, String>, Samples> samples(Steps steps, Source source);
    }

    /**
     * Series by their labels: the last sample before each step, or a range for a {@link Window}.
     *
     * @param rangeMs 0 without a range
     */
    record Selector(List<Matcher> matchers, long rangeMs, long offsetMs) implements Range {
        @Override
        public List<Series> evaluate(Steps steps, Source source) {
            if (rangeMs > 0) {
                throw new IllegalArgumentException(
                        "a range such as [5m] needs a function such as rate or avg_over_time");
            }
            return last(WindowFunction.LAST_OVER_TIME).evaluate(steps, source);
        }

        /** A function of the last sample before each step. Only here do the ends of series count. */
        Expression last(WindowFunction function) {
            return (steps, source) -> new Window(
                            function, new Selector(matchers, steps.lookbackMs(), offsetMs), List.of())
                    .evaluate(steps, (selector, after, until, ignored) -> source.read(selector, after, until, true));
        }

        @Override
        public Map<Map<String, String>, Samples> samples(Steps steps, Source source) {
            return source.read(this, steps.startMs() - offsetMs - rangeMs, steps.endMs() - offsetMs, false);
        }
    }

    /**
     * The results of an expression at regular times, such as {@code sum(power)[1h:5m]}.
     */
    record Subquery(Expression of, long rangeMs, long intervalMs, long offsetMs) implements Range {
        private static final int MAX_RESULTS = 100_000;

        @Override
        public List<Series> evaluate(Steps steps, Source source) {
            throw new IllegalArgumentException("a range such as [1h:5m] needs a function such as max_over_time");
        }

        @Override
        public Map<Map<String, String>, Samples> samples(Steps steps, Source source) {
            long after = steps.startMs() - offsetMs - rangeMs;
            long first = (Math.floorDiv(after, intervalMs) + 1) * intervalMs;
            long count = Math.floorDiv(steps.endMs() - offsetMs - first, intervalMs) + 1;
            if (count > MAX_RESULTS) {
                throw new IllegalArgumentException("a subquery has " + count + " intervals of " + intervalMs / 1000.0
                        + " s, expected at most " + MAX_RESULTS + "; use a longer interval");
            }
            Map<Map<String, String>, Samples> all = new java.util.LinkedHashMap<>();
            if (count <= 0) {
                return all;
            }
            var inner = new Steps(first, intervalMs, (int) count, steps.lookbackMs());
            for (Series one : of.evaluate(inner, source)) {
                var samples = new Samples();
                for (int i = 0; i < inner.count(); i++) {
                    if (!Double.isNaN(one.values()[i])) {
                        samples.add(inner.at(i), one.values()[i]);
                    }
                }
                all.put(one.labels(), samples);
            }
            return all;
        }
    }

    /** A function of a range. */
    record Window(WindowFunction function, Range range, List<Expression> parameters) implements Expression {
        @Override
        public List<Series> evaluate(Steps steps, Source source) {
            double[][] numbers =
                    parameters.stream().map(one -> number(one, steps, source)).toArray(double[][]::new);
            List<Series> result = new ArrayList<>();
            range.samples(steps, source).forEach((labels, samples) -> {
                double[] values = values(samples, steps, numbers);
                var series = new Series(labels, values);
                result.add(function.keepsName() ? series : new Series(series.unnamed(), values));
            });
            return result;
        }

        private double[] values(Samples samples, Steps steps, double[][] numbers) {
            var values = new double[steps.count()];
            var parameters = new double[numbers.length];
            int from = 0;
            int to = 0;
            for (int i = 0; i < values.length; i++) {
                long end = steps.at(i) - range.offsetMs();
                from = samples.until(end - range.rangeMs(), from);
                to = samples.until(end, Math.max(from, to));
                for (int p = 0; p < parameters.length; p++) {
                    parameters[p] = numbers[p][i];
                }
                values[i] = function.apply(samples, from, to, end - range.rangeMs(), end, parameters);
            }
            return values;
        }
    }

    /** A function of each value, with numbers as further parameters. */
    record Mapped(ValueFunction function, Expression of, List<Expression> parameters) implements Expression {
        /** The result for one value. */
        interface ValueFunction {
            double apply(double value, double[] parameters);
        }

        @Override
        public List<Series> evaluate(Steps steps, Source source) {
            double[][] numbers =
                    parameters.stream().map(one -> number(one, steps, source)).toArray(double[][]::new);
            return of.evaluate(steps, source).stream()
                    .map(one -> new Series(one.unnamed(), mapped(one.values(), numbers)))
                    .toList();
        }

        private double[] mapped(double[] values, double[][] numbers) {
            var result = new double[values.length];
            for (int i = 0; i < result.length; i++) {
                int step = i;
                result[i] = Double.isNaN(values[i])
                        ? Double.NaN
                        : function.apply(
                                values[i],
                                Arrays.stream(numbers)
                                        .mapToDouble(one -> one[step])
                                        .toArray());
            }
            return result;
        }

        @Override
        public boolean isNumber() {
            return of.isNumber();
        }
    }

    /** The same values with other labels. */
    record Relabelled(Expression of, Relabelling relabelling) implements Expression {
        /** Changes the labels of a series. */
        interface Relabelling {
            void change(Map<String, String> labels);
        }

        @Override
        public List<Series> evaluate(Steps steps, Source source) {
            List<Series> result = new ArrayList<>();
            for (Series one : of.evaluate(steps, source)) {
                var labels = new TreeMap<>(one.labels());
                relabelling.change(labels);
                labels.values().removeIf(String::isEmpty);
                result.add(new Series(labels, one.values()));
            }
            return Series.joined(result, " after the change of labels");
        }
    }
}
