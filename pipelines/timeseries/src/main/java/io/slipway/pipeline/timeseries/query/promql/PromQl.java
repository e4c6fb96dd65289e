package io.slipway.pipeline.timeseries.query.promql;

import io.slipway.pipeline.timeseries.ingest.remotewrite.WriteMessage;
import io.slipway.pipeline.timeseries.query.promql.Binary.Operator;
import io.slipway.pipeline.timeseries.query.promql.Expression.Mapped;
import io.slipway.pipeline.timeseries.query.promql.Expression.Scalar;
import io.slipway.pipeline.timeseries.query.promql.Expression.Selector;
import io.slipway.pipeline.timeseries.query.promql.Expression.Subquery;
import io.slipway.pipeline.timeseries.query.promql.Expression.Text;
import io.slipway.pipeline.timeseries.query.promql.Matching.Many;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parses PromQL. What is not supported is an error that says so. Names may contain dots.
 *
 * @see <a href="https://prometheus.io/docs/prometheus/latest/querying/basics/">the language</a>
 */
final class PromQl {
    /** The levels of {@code or}, and of {@code and} with {@code unless}; those of {@link Operator} follow. */
    private static final int OR = 0;

    private static final int AND = 1;
    private static final int POWER = Operator.POWER.level();

    /** The interval of subqueries without one. */
    private static final long DEFAULT_INTERVAL_MS = 60_000;

    private final Tokens tokens;
    private final Times times;
    private final Names metrics;
    private final Names labels;
    private final List<Selector> selectors = new ArrayList<>();

    private PromQl(String text, Times.Query query, Names metrics, Names labels) {
        tokens = new Tokens(text);
        times = new Times(tokens, query);
        this.metrics = metrics;
        this.labels = labels;
    }

    /** @throws IllegalArgumentException if the expression is invalid or not supported */
    static Expression parse(String text, Times.Query query, Names metrics, Names labels) {
        var parser = new PromQl(text, query, metrics, labels);
        Expression expression = parser.binary(OR);
        parser.tokens.end();
        return expression;
    }

    /** The selectors in an expression, to tell which metrics it reads. The names of labels are not looked up. */
    static List<Selector> selectors(String text, Times.Query query, Names metrics) {
        var parser = new PromQl(text, query, metrics, Names.ofLabels(List::of));
        parser.binary(OR);
        return parser.selectors;
    }

    /** Parses a selector of {@code match[]}. */
    static Selector selector(String text, Names metrics, Names labels) {
        if (parse(text, Times.Query.NONE, metrics, labels) instanceof Selector selector) {
            return selector;
        }
        throw new IllegalArgumentException("'" + text + "' is not a selector such as power{site=\"north\"}");
    }

    private Expression binary(int level) {
        if (level == POWER) {
            return power();
        }
        Expression left = binary(level + 1);
        while (true) {
            Expression both = level <= AND ? sets(level, left) : operation(level, left);
            if (both == null) {
                return left;
            }
            left = both;
        }
    }

    /** Binds stronger than a sign on its left, and from the right: {@code -2 ^ 3 ^ 2} is {@code -(2 ^ (3 ^ 2))}. */
    private Expression power() {
        if (tokens.take("-")) {
            return new Mapped((value, none) -> -value, power(), List.of());
        }
        if (tokens.take("+")) {
            return power();
        }
        Expression base = range(primary());
        if (!tokens.take(Operator.POWER.symbol())) {
            return base;
        }
        Matching matching = matching();
        return checked(() -> new Binary(Operator.POWER, false, matching, base, power()));
    }

    private @Nullable Expression sets(int level, Expression left) {
        for (Binary.Sets.Kind kind : Binary.Sets.Kind.values()) {
            if ((kind == Binary.Sets.Kind.OR) == (level == OR)
                    && tokens.takeWord(kind.name().toLowerCase(Locale.ROOT))) {
                Matching matching = matching();
                Expression right = binary(level + 1);
                if (left.isNumber() || right.isNumber()) {
                    throw tokens.error(kind.name().toLowerCase(Locale.ROOT) + " needs series, not a number;");
                }
                return new Binary.Sets(kind, matching, left, right);
            }
        }
        return null;
    }

    private @Nullable Expression operation(int level, Expression left) {
        Operator operator = Operator.take(tokens, level);
        if (operator == null) {
            return null;
        }
        boolean bool = tokens.takeWord("bool");
        Matching matching = matching();
        Expression right = binary(level + 1);
        if (operator.compares() && !bool && left.isNumber() && right.isNumber()) {
            throw tokens.error("a comparison of two numbers needs 'bool', such as 1 > bool 2;");
        }
        return new Binary(operator, bool, matching, left, right);
    }

    private Matching matching() {
        boolean on = tokens.takeWord("on");
        if (!on && !tokens.takeWord("ignoring")) {
            return Matching.ALL;
        }
        List<String> labels = labels();
        Many many = tokens.takeWord("group_left") ? Many.LEFT : tokens.takeWord("group_right") ? Many.RIGHT : Many.NONE;
        return new Matching(on, labels, many, many != Many.NONE && tokens.peek() == '(' ? labels() : List.of());
    }

    private Expression primary() {
        char next = tokens.peek();
        if (tokens.take("(")) {
            Expression inner = binary(OR);
            tokens.expect(")");
            return inner;
        }
        if (Character.isDigit(next) || next == '.') {
            double number = tokens.number("a number");
            return new Scalar(seconds -> number);
        }
        if (Tokens.isQuote(next)) {
            return new Text(tokens.quoted());
        }
        String word = tokens.word();
        boolean call = tokens.peek() == '(';
        if (!call && (word.equalsIgnoreCase("inf") || word.equalsIgnoreCase("nan"))) {
            double number = word.equalsIgnoreCase("inf") ? Double.POSITIVE_INFINITY : Double.NaN;
            return new Scalar(seconds -> number);
        }
        Aggregation.Kind kind = Aggregation.Kind.of(word);
        if (kind != null) {
            boolean without = !call && tokens.takeWord("without");
            if (call || without || tokens.takeWord("by")) {
                return aggregation(kind, without, call ? null : labels());
            }
        }
        return call ? checked(() -> Functions.create(new Call(word, arguments(), labels))) : series(word);
    }

    /** Adds the position to errors. */
    private Expression checked(Supplier<Expression> expression) {
        try {
            return expression.get();
        } catch (IllegalArgumentException e) {
            String message = String.valueOf(e.getMessage());
            throw e instanceof Tokens.Located ? e : tokens.error(message);
        }
    }

    /** @param given the labels if they stand before the arguments */
    private Expression aggregation(Aggregation.Kind kind, boolean withoutGiven, @Nullable List<String> given) {
        List<Expression> arguments = arguments();
        boolean without = given == null ? tokens.takeWord("without") : withoutGiven;
        List<String> labels = given != null ? given : without || tokens.takeWord("by") ? labels() : List.<String>of();
        return checked(() -> {
            var call = new Call(kind.label(), arguments, this.labels);
            if (!kind.hasParameter()) {
                call.expect(1, 1, kind.label() + "(power)");
                return new Aggregation(kind, null, without, labels, call.series(0));
            }
            boolean text = kind == Aggregation.Kind.COUNT_VALUES;
            call.expect(2, 2, kind.label() + (text ? "(\"label\", power)" : "(5, power)"));
            Expression parameter = text ? new Text(call.newLabel(0)) : call.number(0);
            return new Aggregation(kind, parameter, without, labels, call.series(1));
        });
    }

    private List<Expression> arguments() {
        List<Expression> arguments = new ArrayList<>();
        tokens.expect("(");
        while (!tokens.take(")")) {
            arguments.add(binary(OR));
            if (!tokens.take(",")) {
                tokens.expect(")");
                break;
            }
        }
        return arguments;
    }

    private List<String> labels() {
        List<String> names = new ArrayList<>();
        tokens.expect("(");
        while (!tokens.take(")")) {
            names.add(labels.shown(tokens.name()));
            if (!tokens.take(",")) {
                tokens.expect(")");
                break;
            }
        }
        return names;
    }

    private Selector series(String metric) {
        List<Matcher> matchers = new ArrayList<>();
        if (!metric.isEmpty()) {
            matchers.add(named("=", metric));
        }
        if (tokens.take("{")) {
            while (!tokens.take("}")) {
                matchers.add(matcher());
                if (!tokens.take(",")) {
                    tokens.expect("}");
                    break;
                }
            }
        }
        if (matchers.stream().allMatch(matcher -> matcher.matches(""))) {
            throw tokens.error("expected the name of a metric, or a label that is not empty");
        }
        var selector = new Selector(List.copyOf(matchers), 0, Shift.NONE);
        selectors.add(selector);
        return selector;
    }

    private Matcher matcher() {
        String label = tokens.name();
        if (tokens.peek() == ',' || tokens.peek() == '}') {
            return named("=", label); // {"a metric", label="value"}
        }
        String operator = Stream.of("=~", "!~", "!=", "=")
                .filter(tokens::take)
                .findFirst()
                .orElseThrow(() -> tokens.error("expected =, !=, =~ or !~"));
        return label.equals(WriteMessage.NAME)
                ? named(operator, tokens.quoted())
                : Matcher.of(labels.stored(label), operator, tokens.quoted());
    }

    private Matcher named(String operator, String metric) {
        return Matcher.of(WriteMessage.NAME, operator, operator.endsWith("~") ? metric : metrics.stored(metric));
    }

    /** Reads a range, perhaps with the interval of a subquery, and the modifiers. */
    private Expression range(Expression of) {
        Selector plain = of instanceof Selector selector
                        && selector.rangeMs() == 0
                        && selector.shift().equals(Shift.NONE)
                ? selector
                : null;
        if (!tokens.take("[")) {
            Shift shift = plain == null ? Shift.NONE : times.shift();
            return plain == null || shift.equals(Shift.NONE) ? of : range(new Selector(plain.matchers(), 0, shift));
        }
        long range = times.duration();
        if (tokens.take(":")) {
            long interval = tokens.peek() == ']' ? DEFAULT_INTERVAL_MS : times.duration();
            tokens.expect("]");
            return new Subquery(of, range, interval, times.shift());
        }
        tokens.expect("]");
        if (plain != null) {
            return new Selector(plain.matchers(), range, times.shift());
        }
        throw tokens.error("a range such as [5m] needs the name of a metric before it, and offset or @ after it;"
                + " a subquery such as [1h:5m] reads any expression;");
    }
}
