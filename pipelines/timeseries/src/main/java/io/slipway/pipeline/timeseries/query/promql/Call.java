package io.slipway.pipeline.timeseries.query.promql;

import io.slipway.pipeline.timeseries.query.promql.Expression.Range;
import io.slipway.pipeline.timeseries.query.promql.Expression.Text;
import java.util.List;

/**
 * A call of a function. Its methods return the arguments, or fail if they have the wrong type.
 *
 * @param labels the names of all labels
 */
record Call(String function, List<Expression> arguments, Names labels) {
    /** Checks the number of arguments. {@code example} is shown if it is wrong. */
    Call expect(int least, int most, String example) {
        if (arguments.size() < least || arguments.size() > most) {
            throw new IllegalArgumentException(
                    function + " has " + arguments.size() + " arguments, expected " + example + ";");
        }
        return this;
    }

    Expression any(int index) {
        if (arguments.get(index) instanceof Text text) {
            throw new IllegalArgumentException(
                    function + ": argument " + (index + 1) + " is \"" + text.value() + "\", expected no text;");
        }
        return arguments.get(index);
    }

    Expression series(int index) {
        if (any(index).isNumber()) {
            throw new IllegalArgumentException(
                    function + " needs series, not a number, as argument " + (index + 1) + ";");
        }
        return arguments.get(index);
    }

    Expression number(int index) {
        if (!any(index).isNumber()) {
            throw new IllegalArgumentException(
                    function + " needs a number, not series, as argument " + (index + 1) + "; scalar(...) makes one;");
        }
        return arguments.get(index);
    }

    String text(int index) {
        if (arguments.get(index) instanceof Text text) {
            return text.value();
        }
        throw new IllegalArgumentException(function + " needs a text in quotes as argument " + (index + 1) + ";");
    }

    /** The name of a label. */
    String label(int index) {
        return labels.shown(text(index));
    }

    /** The name of a label that the function sets. */
    String newLabel(int index) {
        if (text(index).isEmpty() || text(index).contains("\uFFFD")) {
            throw new IllegalArgumentException(function + ": '" + text(index) + "' is not the name of a label;");
        }
        return label(index);
    }

    Range range(int index) {
        if (arguments.get(index) instanceof Range range && range.rangeMs() > 0) {
            return range;
        }
        throw new IllegalArgumentException(function + " needs a range, such as " + function + "(requests[5m]);");
    }
}
