package io.slipway.pipeline.timeseries.query.promql;

import io.slipway.pipeline.timeseries.model.Chunk;
import io.slipway.pipeline.timeseries.model.Cursor;
import io.slipway.pipeline.timeseries.model.Points;
import io.slipway.pipeline.timeseries.query.aggregation.Allowance;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An expression of PromQL. */
interface Expression {
    /** The stored samples, for one request. */
    interface Source {
        /** Reads the series of a selector between two times; the first is not included. */
        void read(Selector selector, long afterMs, long untilMs, boolean withEnds, SeriesReader reader);

        Allowance allowance();
    }

    /** Gets the samples of one series after the other. */
    interface SeriesReader {
        /**
         * @param chunks must be read to their end
         * @param ends the times at which the series ended, if they were asked for
         */
        void accept(Map<String, String> labels, Cursor chunks, @Nullable Points ends);
    }

    /** Gets results one by one. Sorted by their ranks, they have the order of the answer. */
    interface Receiver {
        void accept(String rank, Series series);
    }

    /** An expression that needs only one series at a time. */
    interface Streaming extends Expression {
        @Override
        void stream(Steps steps, Source source, Receiver receiver);

        @Override
        default List<Series> evaluate(Steps steps, Source source) {
            return Results.of(this, steps, source);
        }
    }

    /** The values for all steps. A number is one series without labels. */
    List<Series> evaluate(Steps steps, Source source);

    /** Passes on the same series, if possible without holding them all. */
    default void stream(Steps steps, Source source, Receiver receiver) {
        for (Series one : evaluate(steps, source)) {
            source.allowance().hold(-steps.count()); // the receiver counts what it keeps
            receiver.accept("", one);
        }
    }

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

        Shift shift();

        /** All samples of the ranges that end at {@code ends}, which are shifted already. */
        void samples(Steps ends, Source source, boolean withEnds, SeriesReader reader);
    }

    /**
     * Series by their labels: the last sample before each step, or a range for a {@link Window}.
     *
     * @param rangeMs 0 without a range
     */
    record Selector(List<Matcher> matchers, long rangeMs, Shift shift) implements Range, Streaming {
        @Override
        public void stream(Steps steps, Source source, Receiver receiver) {
            if (rangeMs > 0) {
                throw new IllegalArgumentException(
                        "a range such as [5m] needs a function such as rate or avg_over_time");
            }
            last(WindowFunction.LAST_OVER_TIME).stream(steps, source, receiver);
        }

        /** A function of the last sample before each step. Only here do the ends of series count. */
        Streaming last(WindowFunction function) {
            return (steps, source, receiver) -> new Window(
                            function, new Selector(matchers, steps.lookbackMs(), shift), List.of())
                    .stream(steps, source, true, receiver);
        }

        @Override
        public void samples(Steps ends, Source source, boolean withEnds, SeriesReader reader) {
            source.read(this, ends.startMs() - rangeMs, ends.endMs(), withEnds, reader);
        }
    }

    /**
     * The results of an expression at regular times, such as {@code sum(power)[1h:5m]}.
     */
    record Subquery(Expression of, long rangeMs, long intervalMs, Shift shift) implements Range {
        private static final int MAX_RESULTS = 100_000;

        @Override
        public List<Series> evaluate(Steps steps, Source source) {
            throw new IllegalArgumentException("a range such as [1h:5m] needs a function such as max_over_time");
        }

        @Override
        public void samples(Steps ends, Source source, boolean withEnds, SeriesReader reader) {
            long after = ends.startMs() - rangeMs;
            long first = (Math.floorDiv(after, intervalMs) + 1) * intervalMs;
            long count = Math.floorDiv(ends.endMs() - first, intervalMs) + 1;
            if (count > MAX_RESULTS) {
                throw new IllegalArgumentException("a subquery has " + count + " intervals of " + intervalMs / 1000.0
                        + " s, expected at most " + MAX_RESULTS + "; use a longer interval");
            }
            if (count <= 0) {
                return;
            }
            var inner = new Steps(first, intervalMs, (int) count, ends.lookbackMs());
            of.stream(inner, source, (rank, one) -> {
                int[] present =
                        IntStream.range(0, inner.count()).filter(one::has).toArray();
                var points = new Points(
                        Arrays.stream(present).mapToLong(inner::at).toArray(),
                        Arrays.stream(present).mapToDouble(i -> one.values()[i]).toArray(),
                        null,
                        null,
                        null);
                reader.accept(
                        one.labels(),
                        Cursor.of(Stream.ofNullable(Chunk.of("", points)).toList()),
                        null);
            });
        }
    }

    /** A function of a range. */
    record Window(WindowFunction function, Range range, List<Expression> parameters) implements Streaming {
        @Override
        public void stream(Steps steps, Source source, Receiver receiver) {
            stream(steps, source, false, receiver);
        }

        private void stream(Steps steps, Source source, boolean withEnds, Receiver receiver) {
            double[][] numbers =
                    parameters.stream().map(one -> number(one, steps, source)).toArray(double[][]::new);
            Steps shifted = range.shift().of(steps);
            if (function == WindowFunction.PREDICT_LINEAR) { // it predicts from the step, not from the end of the range
                Arrays.setAll(numbers[0], i -> numbers[0][i] + (steps.at(i) - shifted.at(i)) / 1000.0);
            }
            range.samples(shifted, source, withEnds, (labels, chunks, ends) -> {
                var windows = new Windows(function, shifted, range.rangeMs(), numbers, ends);
                while (chunks.hasNext()) {
                    windows.add(chunks.next());
                    source.allowance().checkRange(windows.held());
                }
                var series = new Series(labels, windows.finish());
                receiver.accept(
                        labels.toString(),
                        function.keepsName() ? series : new Series(series.unnamed(), series.values()));
            });
        }
    }

    /** A function of each value, with numbers as further parameters. */
    record Mapped(ValueFunction function, Expression of, List<Expression> parameters) implements Streaming {
        /** The result for one value. */
        interface ValueFunction {
            double apply(double value, double[] parameters);
        }

        @Override
        public void stream(Steps steps, Source source, Receiver receiver) {
            double[][] numbers =
                    parameters.stream().map(one -> number(one, steps, source)).toArray(double[][]::new);
            of.stream(
                    steps,
                    source,
                    (rank, one) -> receiver.accept(rank, new Series(one.unnamed(), mapped(one.values(), numbers))));
        }

        private double[] mapped(double[] values, double[][] numbers) {
            var result = new double[values.length];
            for (int i = 0; i < result.length; i++) {
                int step = i;
                result[i] = !Series.isPresent(values[i])
                        ? Series.NONE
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
