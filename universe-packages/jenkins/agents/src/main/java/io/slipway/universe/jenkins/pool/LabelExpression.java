package io.slipway.universe.jenkins.pool;

import java.util.Set;
import java.util.function.Predicate;

/**
 * The label expression of a build, as in Jenkins: labels joined by {@code !}, {@code &&}, {@code ||}, {@code ->}
 * (implies) and {@code <->} (both or neither), in this order of precedence, with parentheses, and quotes around labels
 * with other characters.
 *
 * @param text the original text
 */
public record LabelExpression(String text, Predicate<Set<String>> test) {
    /** Parses an expression. Invalid text counts as one label, as in Jenkins. Empty text matches every node. */
    public static LabelExpression of(String text) {
        String stripped = text.strip();
        if (stripped.isEmpty()) {
            return new LabelExpression("", labels -> true);
        }
        try {
            return new LabelExpression(stripped, new Parser(stripped).whole());
        } catch (IllegalArgumentException e) {
            return new LabelExpression(stripped, labels -> labels.contains(stripped));
        }
    }

    /** Whether a node with these labels matches. */
    public boolean matches(Set<String> labels) {
        return test.test(labels);
    }

    /** Whether every node matches. */
    public boolean isAny() {
        return text.isEmpty();
    }

    @Override
    public String toString() {
        return text;
    }

    /** A recursive descent parser with one method per precedence. */
    private static final class Parser {
        private static final String ENDS_LABEL = "&|!()<> \t\r\n\"";

        private final String text;
        private int at;

        Parser(String text) {
            this.text = text;
        }

        Predicate<Set<String>> whole() {
            Predicate<Set<String>> expression = equivalence();
            skipSpace();
            if (at < text.length()) {
                throw new IllegalArgumentException("unexpected '" + text.substring(at) + "'");
            }
            return expression;
        }

        private Predicate<Set<String>> equivalence() {
            Predicate<Set<String>> left = implication();
            while (accept("<->")) {
                Predicate<Set<String>> one = left;
                Predicate<Set<String>> other = implication();
                left = labels -> one.test(labels) == other.test(labels);
            }
            return left;
        }

        private Predicate<Set<String>> implication() {
            Predicate<Set<String>> left = disjunction();
            return accept("->") ? left.negate().or(implication()) : left;
        }

        private Predicate<Set<String>> disjunction() {
            Predicate<Set<String>> left = conjunction();
            while (accept("||")) {
                left = left.or(conjunction());
            }
            return left;
        }

        private Predicate<Set<String>> conjunction() {
            Predicate<Set<String>> left = unary();
            while (accept("&&")) {
                left = left.and(unary());
            }
            return left;
        }

        private Predicate<Set<String>> unary() {
            if (accept("!")) {
                return unary().negate();
            }
            if (accept("(")) {
                Predicate<Set<String>> inner = equivalence();
                if (!accept(")")) {
                    throw new IllegalArgumentException("a parenthesis is not closed");
                }
                return inner;
            }
            String label = accept("\"") ? quoted() : plain();
            return labels -> labels.contains(label);
        }

        private String quoted() {
            StringBuilder label = new StringBuilder();
            while (at < text.length() && text.charAt(at) != '"') {
                if (text.charAt(at) == '\\' && at + 1 < text.length()) {
                    at++;
                }
                label.append(text.charAt(at++));
            }
            if (at++ >= text.length()) {
                throw new IllegalArgumentException("a quote is not closed");
            }
            return label.toString();
        }

        private String plain() {
            int start = at;
            while (at < text.length() && ENDS_LABEL.indexOf(text.charAt(at)) < 0 && !text.startsWith("->", at)) {
                at++;
            }
            if (at == start) {
                throw new IllegalArgumentException("expected a label");
            }
            return text.substring(start, at);
        }

        private boolean accept(String symbol) {
            skipSpace();
            boolean there = text.startsWith(symbol, at);
            at += there ? symbol.length() : 0;
            return there;
        }

        private void skipSpace() {
            while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
                at++;
            }
        }
    }
}
