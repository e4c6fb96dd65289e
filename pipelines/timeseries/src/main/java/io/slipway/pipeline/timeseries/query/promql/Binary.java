package io.slipway.pipeline.timeseries.query.promql;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Two expressions with an operator between them.
 *
 * @param bool whether a comparison returns 0 or 1, instead of the values for which it is true
 */
record Binary(Operator operator, boolean bool, Matching matching, Expression left, Expression right)
        implements Expression.Streaming {
    /** Operators, those that bind weakest first. Longer ones first, so that {@code >=} is not {@code >}. */
    enum Operator {
        EQUAL("==", 2),
        NOT_EQUAL("!=", 2),
        AT_LEAST(">=", 2),
        AT_MOST("<=", 2),
        MORE(">", 2),
        LESS("<", 2),
        PLUS("+", 3),
        MINUS("-", 3),
        TIMES("*", 4),
        DIVIDED("/", 4),
        REMAINDER("%", 4),
        ANGLE("atan2", 4),
        BIT_AND("bitand", 4),
        BIT_OR("bitor", 4),
        BIT_XOR("bitxor", 4),
        POWER("^", 5);

        private final String symbol;
        private final int level;

        Operator(String symbol, int level) {
            this.symbol = symbol;
            this.level = level;
        }

        /** Reads an operator of a level if one comes next. */
        static @Nullable Operator take(Tokens tokens, int level) {
            for (Operator one : values()) {
                boolean isWord = Character.isLetter(one.symbol.charAt(0));
                if (one.level == level && (isWord ? tokens.takeWord(one.symbol) : tokens.take(one.symbol))) {
                    return one;
                }
            }
            return null;
        }

        String symbol() {
            return symbol;
        }

        /** Higher levels bind stronger. */
        int level() {
            return level;
        }

        boolean compares() {
            return level == 2;
        }

        /** The result; of comparisons 1 if they are true, else 0. */
        double apply(double a, double b) {
            return switch (this) {
                case EQUAL -> a == b ? 1 : 0;
                case NOT_EQUAL -> a != b ? 1 : 0;
                case AT_LEAST -> a >= b ? 1 : 0;
                case AT_MOST -> a <= b ? 1 : 0;
                case MORE -> a > b ? 1 : 0;
                case LESS -> a < b ? 1 : 0;
                case PLUS -> a + b;
                case MINUS -> a - b;
                case TIMES -> a * b;
                case DIVIDED -> a / b;
                case REMAINDER -> a % b;
                case ANGLE -> Math.atan2(a, b);
                case BIT_AND -> areBits(a, b) ? (long) a & (long) b : Double.NaN;
                case BIT_OR -> areBits(a, b) ? (long) a | (long) b : Double.NaN;
                case BIT_XOR -> areBits(a, b) ? (long) a ^ (long) b : Double.NaN;
                case POWER -> a == 1 || (a == -1 && Double.isInfinite(b)) ? 1 : Math.pow(a, b); // as in Go
            };
        }

        private static boolean areBits(double a, double b) {
            return Math.min(a, b) >= 0 && Math.max(a, b) < 0x1p53 && a % 1 == 0 && b % 1 == 0;
        }
    }

    private boolean filters() {
        return operator.compares() && !bool;
    }

    @Override
    public boolean isNumber() {
        return left.isNumber() && right.isNumber();
    }

    @Override
    public void stream(Steps steps, Source source, Receiver receiver) {
        if (!left.isNumber() && !right.isNumber()) {
            Expression both = (at, from) -> matched(left.evaluate(at, from), right.evaluate(at, from));
            both.stream(steps, source, receiver);
            return;
        }
        boolean numberFirst = !right.isNumber();
        double[] number = Expression.number(numberFirst ? left : right, steps, source);
        (numberFirst ? right : left)
                .stream(
                        steps,
                        source,
                        (rank, one) -> receiver.accept(
                                rank,
                                new Series(
                                        filters() ? one.labels() : one.unnamed(),
                                        numberFirst
                                                ? combined(number, one.values(), one.values())
                                                : combined(one.values(), number, one.values()))));
    }

    private List<Series> matched(List<Series> first, List<Series> second) {
        boolean manyRight = matching.many() == Matching.Many.RIGHT;
        Map<Map<String, String>, List<Series>> partners = matching.byKey(manyRight ? first : second);
        List<Series> result = new ArrayList<>();
        for (Series one : manyRight ? second : first) {
            Map<String, String> key = matching.key(one);
            List<Series> candidates = partners.get(key);
            if (candidates == null) {
                continue;
            }
            // Several series can take turns, such as those of a task and of its successor. Joining fails if they
            // overlap.
            if (candidates.size() > 1) {
                Series.joined(
                        candidates.stream()
                                .map(each -> new Series(key, each.values()))
                                .toList(),
                        " on the " + (manyRight ? "left" : "right")
                                + "; aggregate them first, such as with sum by (...)");
            }
            for (Series partner : candidates) {
                result.add(new Series(
                        labels(one, partner),
                        manyRight
                                ? combined(partner.values(), one.values(), partner.values())
                                : combined(one.values(), partner.values(), one.values())));
            }
        }
        String cause = " on the " + (manyRight ? "right" : "left")
                + "; aggregate them first, or use group_left or group_right";
        if (filters() && matching.many() == Matching.Many.NONE) { // a wrong match also fails where it is filtered out
            matching.byKey(first).forEach((key, several) -> {
                if (several.size() > 1 && partners.containsKey(key)) {
                    new Binary(operator, true, matching, left, right).matched(several, partners.get(key));
                }
            });
        }
        return Series.joined(result, cause);
    }

    private Map<String, String> labels(Series many, Series partner) {
        if (matching.many() == Matching.Many.NONE) {
            var kept = new TreeMap<>(filters() ? many.labels() : many.unnamed());
            kept.keySet().removeIf(label -> matching.on() != matching.labels().contains(label));
            return kept;
        }
        var labels = new TreeMap<>(filters() ? many.labels() : many.unnamed());
        for (String label : matching.copied()) {
            String value = partner.labels().get(label);
            if (value == null) {
                labels.remove(label);
            } else {
                labels.put(label, value);
            }
        }
        return labels;
    }

    /** @param kept the values that a comparison keeps where it is true */
    private double[] combined(double[] a, double[] b, double[] kept) {
        var values = new double[a.length];
        Arrays.setAll(values, i -> {
            if (!Series.isPresent(a[i]) || !Series.isPresent(b[i])) {
                return Series.NONE;
            }
            double value = operator.apply(a[i], b[i]);
            return !filters() ? value : value == 0 ? Series.NONE : kept[i];
        });
        return values;
    }

    /** {@code and}, {@code or} and {@code unless}: which series are there decides, not their values. */
    record Sets(Kind kind, Matching matching, Expression left, Expression right) implements Expression {
        /** What is returned. */
        enum Kind {
            AND,
            OR,
            UNLESS
        }

        @Override
        public List<Series> evaluate(Steps steps, Source source) {
            List<Series> first = left.evaluate(steps, source);
            List<Series> second = right.evaluate(steps, source);
            if (kind != Kind.OR) {
                return kept(first, second, kind == Kind.AND);
            }
            List<Series> both = new ArrayList<>(first);
            both.addAll(kept(second, first, false));
            return Series.joined(both, "");
        }

        /** The values of {@code all} where {@code others} have a value, or have none. */
        private List<Series> kept(List<Series> all, List<Series> others, boolean present) {
            Map<Map<String, String>, List<Series>> byKey = matching.byKey(others);
            List<Series> result = new ArrayList<>();
            for (Series one : all) {
                List<Series> partners = byKey.getOrDefault(matching.key(one), List.of());
                double[] values = one.values().clone();
                for (int i = 0; i < values.length; i++) {
                    int step = i;
                    boolean found = partners.stream().anyMatch(partner -> partner.has(step));
                    values[i] = found == present ? values[i] : Series.NONE;
                }
                result.add(new Series(one.labels(), values));
            }
            return result;
        }
    }
}
