package io.slipway.pipeline.timeseries.query.promql;

import io.slipway.pipeline.timeseries.model.Summary;
import io.slipway.pipeline.timeseries.query.promql.Binary.Operator;
import java.util.function.DoubleBinaryOperator;

/**
 * Parses the durations and times in an expression, such as {@code 2 * step()} and {@code @ end()}.
 */
record Times(Tokens tokens, Times.Query query) {
    /** The times of a request. Its end need not be one of its steps. */
    record Query(long startMs, long endMs, long stepMs) {
        static final Query NONE = new Query(0, 0, 0);
    }

    private static final double MAX_SECONDS = 1e12;

    /** The milliseconds of a range, or of the interval of a subquery. */
    long duration() {
        long ms = millis(calculation(Operator.PLUS.level()));
        if (ms <= 0) {
            throw tokens.error("the duration is " + Series.text(ms / 1000.0) + ", expected one such as 5m;");
        }
        return ms;
    }

    /** Reads {@code offset} and {@code @}, each if it is there, in any order. */
    Shift shift() {
        Long atMs = tokens.take("@") ? at() : null;
        long offsetMs = tokens.takeWord("offset") ? millis(sign() * operand()) : 0;
        return new Shift(atMs == null && tokens.take("@") ? Long.valueOf(at()) : atMs, offsetMs);
    }

    private long at() {
        if (takeCall("start")) {
            return query.startMs();
        }
        return takeCall("end") ? query.endMs() : millis(sign() * tokens.number("a time in seconds, start() or end()"));
    }

    private long millis(double seconds) {
        if (Double.isNaN(seconds) || Math.abs(seconds) > MAX_SECONDS) {
            throw tokens.error(Series.text(seconds) + " seconds are out of range;");
        }
        return Math.round(seconds * 1000);
    }

    private double calculation(int level) {
        if (level == Operator.POWER.level()) {
            int sign = sign();
            double base = operand();
            return sign * (tokens.take("^") ? Operator.POWER.apply(base, calculation(level)) : base);
        }
        double result = calculation(level + 1);
        for (Operator next = Operator.take(tokens, level); next != null; next = Operator.take(tokens, level)) {
            result = next.apply(result, calculation(level + 1));
        }
        return result;
    }

    private int sign() {
        return tokens.take("-") ? -sign() : tokens.take("+") ? sign() : 1;
    }

    private double operand() {
        if (tokens.take("(")) {
            return until(")");
        }
        if (takeCall("step")) {
            return query.stepMs() / 1000.0;
        }
        if (takeCall("range")) {
            return (query.endMs() - query.startMs()) / 1000.0;
        }
        if (tokens.takeWord("min_of")) {
            return ofTwo(Summary::lower);
        }
        return tokens.takeWord("max_of") ? ofTwo(Summary::higher) : tokens.number("a duration such as 5m");
    }

    private double ofTwo(DoubleBinaryOperator function) {
        tokens.expect("(");
        return function.applyAsDouble(until(","), until(")"));
    }

    private double until(String end) {
        double seconds = calculation(Operator.PLUS.level());
        tokens.expect(end);
        return seconds;
    }

    /** Reads a function without arguments if it comes next. */
    private boolean takeCall(String name) {
        boolean found = tokens.takeWord(name);
        if (found) {
            tokens.expect("(");
            tokens.expect(")");
        }
        return found;
    }
}
