package io.slipway.pipeline.timeseries.query.promql;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.slipway.pipeline.timeseries.query.promql.Expression.Mapped;
import io.slipway.pipeline.timeseries.query.promql.Expression.Relabelled;
import io.slipway.pipeline.timeseries.query.promql.Expression.Scalar;
import io.slipway.pipeline.timeseries.query.promql.Expression.Selector;
import io.slipway.pipeline.timeseries.query.promql.Expression.Window;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** Creates the functions of PromQL by name. */
final class Functions {
    /** Functions of one value. */
    private static final Map<String, DoubleUnaryOperator> SIMPLE = Map.ofEntries(
            Map.entry("abs", Math::abs),
            Map.entry("ceil", Math::ceil),
            Map.entry("floor", Math::floor),
            Map.entry("sqrt", Math::sqrt),
            Map.entry("exp", Math::exp),
            Map.entry("ln", Math::log),
            Map.entry("log2", Functions::log2),
            Map.entry("log10", Math::log10),
            Map.entry("sgn", Math::signum),
            Map.entry("deg", Math::toDegrees),
            Map.entry("rad", Math::toRadians),
            Map.entry("sin", Math::sin),
            Map.entry("cos", Math::cos),
            Map.entry("tan", Math::tan),
            Map.entry("asin", Math::asin),
            Map.entry("acos", Math::acos),
            Map.entry("atan", Math::atan),
            Map.entry("sinh", Math::sinh),
            Map.entry("cosh", Math::cosh),
            Map.entry("tanh", Math::tanh),
            Map.entry("asinh", value -> Math.copySign(Math.log(Math.abs(value) + Math.hypot(value, 1)), value)),
            Map.entry("acosh", value -> Math.log(value + Math.sqrt(value * value - 1))),
            Map.entry("atanh", value -> Math.log((1 + value) / (1 - value)) / 2));

    /** Parts of a time in UTC; without an argument, of the time of the step. */
    private static final Map<String, ToIntFunction<OffsetDateTime>> CALENDAR = Map.of(
            "minute", OffsetDateTime::getMinute,
            "hour", OffsetDateTime::getHour,
            "day_of_week", time -> time.getDayOfWeek().getValue() % 7,
            "day_of_month", OffsetDateTime::getDayOfMonth,
            "day_of_year", OffsetDateTime::getDayOfYear,
            "days_in_month", time -> time.toLocalDate().lengthOfMonth(),
            "month", OffsetDateTime::getMonthValue,
            "year", OffsetDateTime::getYear);

    private static final Map<String, Function<Call, Expression>> OTHERS = Map.ofEntries(
            Map.entry("pi", call -> {
                call.expect(0, 0, "pi()");
                return new Scalar(seconds -> Math.PI);
            }),
            Map.entry("time", call -> {
                call.expect(0, 0, "time()");
                return new Scalar(seconds -> seconds);
            }),
            Map.entry("vector", call -> vector(call.expect(1, 1, "vector(1)").number(0))),
            Map.entry(
                    "scalar",
                    call -> new OnlyValue(call.expect(1, 1, "scalar(power)").series(0))),
            Map.entry("timestamp", Functions::timestamp),
            Map.entry(
                    "absent",
                    call -> new Absent(
                            call.expect(1, 1, "absent(power)").series(0), labels(call.series(0), call.labels()))),
            Map.entry("absent_over_time", call -> {
                Expression.Range range =
                        call.expect(1, 1, "absent_over_time(power[5m])").range(0);
                return new Absent(
                        new Window(WindowFunction.PRESENT_OVER_TIME, range, List.of()), labels(range, call.labels()));
            }),
            Map.entry("sort", call -> sorted(call, false)),
            Map.entry("sort_desc", call -> sorted(call, true)),
            Map.entry("round", call -> {
                call.expect(1, 2, "round(power) or round(power, 0.1)");
                return call.arguments().size() == 1
                        ? new Mapped((value, to) -> Math.floor(value + 0.5), call.any(0), List.of())
                        : mapped(call, (value, to) -> Math.floor(value * (1 / to[0]) + 0.5) / (1 / to[0]));
            }),
            Map.entry(
                    "clamp",
                    call -> mapped(
                            call.expect(3, 3, "clamp(power, 0, 100)"),
                            (value, to) -> to[0] > to[1] ? Series.NONE : Math.max(to[0], Math.min(to[1], value)))),
            Map.entry(
                    "clamp_min",
                    call -> mapped(call.expect(2, 2, "clamp_min(power, 0)"), (value, to) -> Math.max(to[0], value))),
            Map.entry(
                    "clamp_max",
                    call -> mapped(call.expect(2, 2, "clamp_max(power, 100)"), (value, to) -> Math.min(to[0], value))),
            Map.entry("histogram_quantile", call -> {
                call.expect(2, 2, "histogram_quantile(0.95, sum by (le) (rate(seconds_bucket[5m])))");
                return new Histogram(Buckets::quantile, List.of(call.number(0)), call.series(1));
            }),
            Map.entry("histogram_fraction", call -> {
                call.expect(3, 3, "histogram_fraction(0, 0.2, sum by (le) (rate(seconds_bucket[5m])))");
                return new Histogram(Buckets::fraction, List.of(call.number(0), call.number(1)), call.series(2));
            }),
            Map.entry("label_replace", Functions::labelReplace),
            Map.entry("label_join", Functions::labelJoin));

    /** They ignore all values but native histograms, which are not stored. */
    private static final List<String> OF_NATIVE_HISTOGRAMS =
            List.of("histogram_avg", "histogram_count", "histogram_sum", "histogram_stddev", "histogram_stdvar");

    /** What to use in place of experimental functions that are not supported. */
    private static final Map<String, String> ALTERNATIVES = Map.of(
            "info", "use * on (...) group_left (...) with the metric that has the labels",
            "limitk", "use topk",
            "limit_ratio", "use topk",
            "mad_over_time", "use stddev_over_time");

    private Functions() {}

    /** @throws IllegalArgumentException if there is no such function, or its arguments are wrong */
    static Expression create(Call call) {
        String name = call.function();
        Optional<WindowFunction> window = WindowFunction.of(name);
        if (OTHERS.containsKey(name)) {
            return OTHERS.get(name).apply(call);
        }
        if (window.isPresent()) {
            return window(window.get(), call);
        }
        if (SIMPLE.containsKey(name)) {
            DoubleUnaryOperator function = SIMPLE.get(name);
            call.expect(1, 1, name + "(power)");
            return new Mapped((value, none) -> function.applyAsDouble(value), call.any(0), List.of());
        }
        if (CALENDAR.containsKey(name)) {
            ToIntFunction<OffsetDateTime> part = CALENDAR.get(name);
            call.expect(0, 1, name + "()");
            Expression time = call.arguments().isEmpty() ? vector(new Scalar(seconds -> seconds)) : call.any(0);
            return new Mapped((value, none) -> part(part, value), time, List.of());
        }
        if (OF_NATIVE_HISTOGRAMS.contains(name)) {
            call.expect(1, 1, name + "(seconds)").series(0);
            return (steps, source) -> List.of();
        }
        String instead = ALTERNATIVES.get(name);
        throw new IllegalArgumentException("function '" + name + "' is not supported, "
                + (instead == null ? "expected one of " + String.join(", ", names()) : instead) + ";");
    }

    private static Collection<String> names() {
        var names = new TreeSet<>(SIMPLE.keySet());
        names.addAll(CALENDAR.keySet());
        names.addAll(OTHERS.keySet());
        Arrays.stream(WindowFunction.values()).map(WindowFunction::label).forEach(names::add);
        Arrays.stream(Aggregation.Kind.values()).map(Aggregation.Kind::label).forEach(names::add);
        return names;
    }

    private static Expression window(WindowFunction function, Call call) {
        String name = function.label();
        boolean first = function == WindowFunction.QUANTILE_OVER_TIME;
        int count = function.parameters();
        call.expect(
                count + 1,
                count + 1,
                switch (count) {
                    case 0 -> name + "(requests[5m])";
                    case 1 -> first ? name + "(0.95, power[5m])" : name + "(power[1h], 3600)";
                    default -> name + "(power[1h], 0.5, 0.5)";
                });
        List<Expression> parameters = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            parameters.add(call.number(first ? i : i + 1));
        }
        return new Window(function, call.range(first ? 1 : 0), parameters);
    }

    /** All arguments but the first are numbers. */
    private static Expression mapped(Call call, Mapped.ValueFunction function) {
        List<Expression> parameters = new ArrayList<>();
        for (int i = 1; i < call.arguments().size(); i++) {
            parameters.add(call.number(i));
        }
        return new Mapped(function, call.any(0), parameters);
    }

    /** Exact for powers of two. */
    private static double log2(double value) {
        int exponent = Math.getExponent(value);
        return exponent + Math.log(Math.scalb(value, -exponent)) / Math.log(2);
    }

    private static double part(ToIntFunction<OffsetDateTime> part, double seconds) {
        try {
            return part.applyAsInt(
                    Instant.ofEpochSecond((long) Math.floor(seconds)).atOffset(ZoneOffset.UTC));
        } catch (DateTimeException e) {
            return Double.NaN; // far outside of the calendar
        }
    }

    private static Expression vector(Expression number) {
        return (steps, source) -> number.evaluate(steps, source);
    }

    private static Expression timestamp(Call call) {
        Expression of = call.expect(1, 1, "timestamp(power)").series(0);
        if (of instanceof Selector selector && selector.rangeMs() == 0) {
            return selector.last(WindowFunction.TIMESTAMP);
        }
        return new Binary(
                Binary.Operator.PLUS,
                false,
                Matching.ALL,
                new Mapped((value, none) -> 0, of, List.of()),
                new Scalar(seconds -> seconds));
    }

    private static Expression sorted(Call call, boolean descending) {
        Expression of = call.expect(1, 1, call.function() + "(power)").series(0);
        return (steps, source) -> of.evaluate(steps, source).stream()
                .sorted(Series.byValue(steps.count() - 1, descending))
                .toList();
    }

    private static Expression labelReplace(Call call) {
        call.expect(5, 5, "label_replace(power, \"short\", \"$1\", \"site\", \"(.).*\")");
        String target = call.newLabel(1);
        String replacement = call.text(2);
        String origin = call.label(3);
        Pattern pattern;
        try {
            pattern = Pattern.compile(call.text(4), Pattern.DOTALL);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "label_replace: the regular expression '" + call.text(4) + "' is invalid: " + e.getDescription(),
                    e);
        }
        return new Relabelled(call.series(0), labels -> {
            Matcher match = pattern.matcher(labels.getOrDefault(origin, ""));
            if (match.matches()) {
                labels.put(target, expanded(replacement, match));
            }
        });
    }

    /** Replaces {@code $1}, <code>${1}</code> and <code>${name}</code>. What does not exist is empty. */
    private static String expanded(String replacement, Matcher match) {
        return java.util.regex.Pattern.compile("\\$(?:\\{(\\w+)}|(\\w+)|(\\$))")
                .matcher(replacement)
                .replaceAll(found -> {
                    String group = found.group(1) == null ? found.group(2) : found.group(1);
                    return java.util.regex.Matcher.quoteReplacement(group == null ? "$" : group(match, group));
                });
    }

    private static String group(Matcher match, String name) {
        try {
            String text = name.matches("\\d{1,4}") ? match.group(Integer.parseInt(name)) : match.group(name);
            return text == null ? "" : text;
        } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
            return "";
        }
    }

    private static Expression labelJoin(Call call) {
        call.expect(3, 99, "label_join(power, \"place\", \"-\", \"site\", \"room\")");
        String target = call.newLabel(1);
        String separator = call.text(2);
        List<String> origins = new ArrayList<>();
        for (int i = 3; i < call.arguments().size(); i++) {
            origins.add(call.label(i));
        }
        return new Relabelled(
                call.series(0),
                labels -> labels.put(
                        target,
                        origins.stream()
                                .map(label -> labels.getOrDefault(label, ""))
                                .collect(Collectors.joining(separator))));
    }

    /** The labels that a selector sets to one value. */
    private static Map<String, String> labels(Expression of, Names names) {
        Map<String, String> labels = new TreeMap<>();
        if (of instanceof Selector selector) {
            Set<String> set = new HashSet<>(Series.OF_METRIC);
            for (io.slipway.pipeline.timeseries.query.promql.Matcher one : selector.matchers()) {
                boolean fixed = one.pattern() == null && !one.negated() && set.add(one.label());
                labels.put(names.shown(one.label()), fixed ? one.text() : "");
            }
            labels.values().removeIf(String::isEmpty);
        }
        return labels;
    }

    /** The value of the only series. */
    private record OnlyValue(Expression of) implements Expression {
        @Override
        public List<Series> evaluate(Steps steps, Source source) {
            List<Series> all = of.evaluate(steps, source);
            var values = new double[steps.count()];
            Arrays.setAll(values, i -> {
                double[] present = Series.valuesAt(all, i);
                return present.length == 1 ? present[0] : Double.NaN;
            });
            return List.of(new Series(Map.of(), values));
        }

        @Override
        public boolean isNumber() {
            return true;
        }
    }

    /** 1 where no series has a value. */
    private record Absent(Expression of, Map<String, String> labels) implements Expression {
        @Override
        public List<Series> evaluate(Steps steps, Source source) {
            List<Series> all = of.evaluate(steps, source);
            var values = new double[steps.count()];
            Arrays.setAll(values, i -> all.stream().anyMatch(one -> one.has(i)) ? Series.NONE : 1);
            return List.of(new Series(labels, values));
        }
    }
}
