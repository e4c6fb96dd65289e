package io.slipway.pipeline.timeseries.prometheus;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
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
                    .filter(kind -> kind.label().equals(name))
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
            groups.computeIfAbsent(groupOf(one), key -> new ArrayList<>()).add(one);
        }
        List<Series> result = new ArrayList<>();
        if (kind == Kind.COUNT_VALUES && parameter instanceof Text label) {
            groups.forEach((group, members) -> result.addAll(counted(group, label.value(), members, steps.count())));
            return result;
        }
        double[] numbers = parameter == null ? new double[steps.count()] : Expression.number(parameter, steps, source);
        if (kind == Kind.TOPK || kind == Kind.BOTTOMK) {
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
            int step = i;
            double[] present = members.stream()
                    .mapToDouble(one -> one.values()[step])
                    .filter(value -> !Double.isNaN(value))
                    .toArray();
            result[i] = present.length == 0 ? Double.NaN : combined(present, numbers[i]);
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
        double[][] kept = new double[members.size()][numbers.length];
        for (double[] values : kept) {
            Arrays.fill(values, Double.NaN);
        }
        List<Integer> order = List.of();
        for (int i = 0; i < numbers.length; i++) {
            int step = i;
            Comparator<Integer> byValue =
                    Comparator.comparingDouble(member -> members.get(member).values()[step]);
            order = IntStream.range(0, members.size())
                    .boxed()
                    .filter(member -> !Double.isNaN(members.get(member).values()[step]))
                    .sorted(kind == Kind.TOPK ? byValue.reversed() : byValue)
                    .limit(Math.max(0, (long) numbers[i]))
                    .toList();
            order.forEach(member -> kept[member][step] = members.get(member).values()[step]);
        }
        var ranks = new int[members.size()];
        Arrays.fill(ranks, Integer.MAX_VALUE);
        for (int rank = 0; rank < order.size(); rank++) {
            ranks[order.get(rank)] = rank;
        }
        return IntStream.range(0, members.size())
                .boxed()
                .sorted(Comparator.comparingInt(member -> ranks[member]))
                .map(member -> new Series(members.get(member).labels(), kept[member]))
                .toList();
    }

    /** How many series have each value, which becomes a label. */
    private static List<Series> counted(Map<String, String> group, String label, List<Series> members, int steps) {
        Map<String, double[]> counts = new TreeMap<>();
        for (Series one : members) {
            for (int i = 0; i < steps; i++) {
                if (!Double.isNaN(one.values()[i])) {
                    double[] count = counts.computeIfAbsent(Series.text(one.values()[i]), value -> nothing(steps));
                    count[i] = Double.isNaN(count[i]) ? 1 : count[i] + 1;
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

    private static double[] nothing(int steps) {
        var values = new double[steps];
        Arrays.fill(values, Double.NaN);
        return values;
    }
}
