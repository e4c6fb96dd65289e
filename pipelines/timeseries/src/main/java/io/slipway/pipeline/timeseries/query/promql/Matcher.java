package io.slipway.pipeline.timeseries.query.promql;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.slipway.pipeline.timeseries.ingest.remotewrite.WriteMessage;
import io.slipway.pipeline.timeseries.model.TagFilter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A condition on a label. A label that is missing is the same as an empty one.
 *
 * @param label the stored name of the tag
 * @param pattern for a regular expression, else null
 */
record Matcher(String label, String text, @Nullable Pattern pattern, boolean negated) {
    /** @param operator {@code =}, {@code !=}, {@code =~} or {@code !~} */
    static Matcher of(String label, String operator, String text) {
        try {
            Pattern pattern = operator.endsWith("~") ? Pattern.compile(text, Pattern.DOTALL) : null;
            return new Matcher(label, text, pattern, operator.startsWith("!"));
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "the regular expression of label " + label + " is invalid: " + e.getDescription(), e);
        }
    }

    boolean matches(String value) {
        return negated
                != (pattern == null
                        ? text.equals(value)
                        : pattern.matcher(value).matches());
    }

    /** Whether the name of a metric matches in one of its forms; a condition on another label is ignored. */
    boolean matchesMetric(String stored, String shown) {
        return !label.equals(WriteMessage.NAME)
                || (negated ? matches(stored) && matches(shown) : matches(stored) || matches(shown));
    }

    /** As a condition on the tag with a stored name. */
    TagFilter.Condition onTag(String tag) {
        return pattern == null && !negated
                ? TagFilter.Condition.oneOf(tag, List.of(text), matches(""))
                : TagFilter.Condition.matching(tag, this::matches, matches(""));
    }
}
