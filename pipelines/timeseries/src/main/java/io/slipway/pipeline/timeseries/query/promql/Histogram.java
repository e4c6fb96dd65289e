package io.slipway.pipeline.timeseries.query.promql;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleBiFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A function of histograms, whose buckets are series with their upper bound in the label {@code le}.
 *
 * @see <a href="https://prometheus.io/docs/prometheus/latest/querying/functions/#histogram_quantile">the function</a>
 */
record Histogram(ToDoubleBiFunction<Buckets, double[]> function, List<Expression> parameters, Expression buckets)
        implements Expression {
    private static final String BOUND = "le";
    private static final Pattern INFINITY = Pattern.compile("(?i)inf(inity)?");

    @Override
    public List<Series> evaluate(Steps steps, Source source) {
        List<double[]> numbers = parameters.stream()
                .map(one -> Expression.number(one, steps, source))
                .toList();
        Map<Map<String, String>, SortedMap<Double, List<Series>>> histograms = new LinkedHashMap<>();
        for (Series one : buckets.evaluate(steps, source)) {
            Map<String, String> labels = new TreeMap<>(one.labels());
            double bound = bound(labels.remove(BOUND));
            if (!Double.isNaN(bound)) {
                histograms
                        .computeIfAbsent(labels, key -> new TreeMap<>())
                        .computeIfAbsent(bound, key -> new ArrayList<>())
                        .add(one);
            }
        }
        List<Series> result = new ArrayList<>();
        histograms.forEach((labels, byBound) -> {
            var values = new double[steps.count()];
            Arrays.setAll(values, i -> {
                Buckets present = Buckets.at(byBound, i);
                return present == null
                        ? Series.NONE
                        : function.applyAsDouble(
                                present,
                                numbers.stream().mapToDouble(one -> one[i]).toArray());
            });
            result.add(new Series(new Series(labels, values).unnamed(), values));
        });
        return Series.joined(result, " in histograms of several metrics; select one metric");
    }

    /** NaN if a series is not a bucket. */
    private static double bound(@Nullable String text) {
        try {
            return text == null
                    ? Double.NaN
                    : Double.parseDouble(INFINITY.matcher(text).replaceFirst("Infinity"));
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }
}
