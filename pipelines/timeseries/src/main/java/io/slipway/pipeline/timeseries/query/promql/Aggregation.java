package io.slipway.pipeline.timeseries.query.promql;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Combines several series.
 *
 * @param parameter of the kinds that need one, else null
 * @param without whether {@code labels} are those that do not matter
 */
record Aggregation(Kind kind, @Nullable Expression parameter, boolean without, List<String> labels, Expression of)
        implements Expression {
    /** What is calculated. */
    enum Kind {
        SUM,
        AVG,
        MIN,
        MAX,
        COUNT,
        GROUP,
        STDDEV,
        STDVAR,
        QUANTILE,
        TOPK,
        BOTTOMK,
        COUNT_VALUES;

        static @Nullable Kind of(String name) {
            return Arrays.stream(values())
                    .filter(kind -> kind.label().equalsIgnoreCase(name))
                    .findFirst()
                    .orElse(null);
        }

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Whether a parameter stands before the series. */
        boolean hasParameter() {
            return this == QUANTILE || this == TOPK || this == BOTTOMK || this == COUNT_VALUES;
        }
    }

    @Override
    public List<Series> evaluate(Steps steps, Source source) {
        if (!kind.hasParameter() && kind != Kind.STDDEV && kind != Kind.STDVAR) {
            return totals(steps, source);
        }
        Map<Map<String, String>, List<Series>> groups = new LinkedHashMap<>();
        for (Series one : of.evaluate(steps, source)) {
            Map<String, String> group = groupOf(one);
            if (parameter instanceof Text label) {
                group.remove(label.value()); // it gets the values
            }
            groups.computeIfAbsent(group, key -> new ArrayList<>()).add(one);
        }
        List<Series> result = new ArrayList<>();
        if (kind == Kind.COUNT_VALUES && parameter instanceof Text label) {
            groups.forEach((group, members) -> result.addAll(counted(group, label.value(), members, steps.count())));
            return result;
        }
        double[] numbers = parameter == null ? new double[steps.count()] : Expression.number(parameter, steps, source);
        if (kind == Kind.TOPK || kind == Kind.BOTTOMK) {
            if (!Arrays.stream(numbers).allMatch(number -> number < 0x1p63)) {
                throw new IllegalArgumentException(kind.label() + " needs a number of series, not NaN or one so large");
            }
            groups.values().forEach(members -> result.addAll(first(members, numbers)));
            return result;
        }
        groups.forEach((group, members) -> result.add(new Series(group, combined(members, numbers))));
        return result;
    }

    private Map<String, String> groupOf(Series series) {
        var group = new TreeMap<>(without ? series.unnamed() : series.labels());
        group.keySet().removeIf(label -> without == labels.contains(label));
        return group;
    }

    /** For the kinds that need no series twice. */
    private List<Series> totals(Steps steps, Source source) {
        Map<Map<String, String>, RunningTotal> groups = new LinkedHashMap<>();
        of.stream(steps, source, (rank, one) -> {
            groups.computeIfAbsent(groupOf(one), key -> {
                        source.allowance().hold(steps.count());
                        return new RunningTotal(kind, steps.count(), rank);
                    })
                    .add(rank, one.values());
            source.allowance().check(groups.size(), groups.keySet()::stream);
        });
        return groups.entrySet().stream()
                .sorted(Comparator.comparing(group -> group.getValue().rank()))
                .map(group -> new Series(group.getKey(), group.getValue().values()))
                .toList();
    }

    private double[] combined(List<Series> members, double[] numbers) {
        var result = new double[numbers.length];
        for (int i = 0; i < result.length; i++) {
            double[] present = Series.valuesAt(members, i);
            result[i] = present.length == 0 ? Series.NONE : combined(present, numbers[i]);
        }
        return result;
    }

    private double combined(double[] values, double number) {
        return switch (kind) {
            case STDVAR -> Statistics.variance(values);
            case STDDEV -> Math.sqrt(Statistics.variance(values));
            case QUANTILE -> Statistics.quantile(number, values);
            default -> throw new IllegalStateException(kind + " is calculated elsewhere");
        };
    }

    /** The series with the highest or lowest values at each step, in this order at the last one. */
    private List<Series> first(List<Series> members, double[] numbers) {
        Map<Series, Series> kept = new LinkedHashMap<>();
        for (int i = numbers.length - 1; i >= 0; i--) {
            int step = i;
            members.stream()
                    .filter(one -> one.has(step))
                    .sorted(Series.byValue(step, kind == Kind.TOPK))
                    .limit(Math.max(0, (long) numbers[i]))
                    .forEachOrdered(one -> {
                        Series result =
                                kept.computeIfAbsent(one, key -> new Series(one.labels(), Series.none(numbers.length)));
                        result.values()[step] = one.values()[step];
                    });
        }
        return List.copyOf(kept.values());
    }

    /** How many series have each value, which becomes a label. */
    private static List<Series> counted(Map<String, String> group, String label, List<Series> members, int steps) {
        Map<String, double[]> counts = new TreeMap<>();
        for (Series one : members) {
            for (int i = 0; i < steps; i++) {
                if (one.has(i)) {
                    double[] count = counts.computeIfAbsent(Series.text(one.values()[i]), value -> Series.none(steps));
                    count[i] = Series.isPresent(count[i]) ? count[i] + 1 : 1;
                }
            }
        }
        List<Series> result = new ArrayList<>();
        counts.forEach((value, count) -> {
            var labels = new TreeMap<>(group);
            labels.put(label, value);
            result.add(new Series(labels, count));
        });
        return result;
    }
}
