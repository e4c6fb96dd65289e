package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** An app, pod or group is not valid. Contains every violation with the path of its field. */
public final class ValidationFailure extends ApiError {
    private static final long serialVersionUID = 1;

    private final transient List<Violation> violations;

    /**
     * A rule that is broken, or a value of the wrong type.
     *
     * @param path of the field, such as {@code /upgradeStrategy/minimumHealthCapacity}; {@code /} for the whole
     *     definition
     * @param message the problem, as Marathon describes it; programs may compare it
     * @param hint a readable text where the message is only a key or a pattern; otherwise empty
     */
    public record Violation(String path, String message, String hint) {
        /** Without a hint. */
        public Violation(String path, String message) {
            this(path, message, "");
        }

        /** Returns a copy with this hint. */
        Violation hinted(String words) {
            return new Violation(path, message, words);
        }

        private String inWords() {
            return path + ": " + (hint.isEmpty() ? message : hint);
        }
    }

    private ValidationFailure(String headline, List<Violation> violations) {
        super(422, describe(headline, violations), body(headline, violations));
        this.violations = List.copyOf(violations);
    }

    /** The JSON has the right form, but breaks these rules. */
    public static ValidationFailure notValid(List<Violation> violations) {
        return new ValidationFailure("Object is not valid", violations);
    }

    /** The JSON has the right form, but breaks one rule. */
    public static ValidationFailure notValid(String path, String message) {
        return notValid(List.of(new Violation(path, message)));
    }

    /** Values are missing or have the wrong type. */
    public static ValidationFailure wrongShape(List<Violation> violations) {
        return new ValidationFailure("Invalid JSON", violations);
    }

    /** The same, found in the value at {@code path}. */
    public ValidationFailure below(String path) {
        return new ValidationFailure(
                body().path("message").asText(),
                violations.stream()
                        .map(one -> new Violation(
                                path + (one.path().equals("/") ? "" : one.path()), one.message(), one.hint()))
                        .toList());
    }

    /** All violations, in the order in which they were found. */
    public List<Violation> violations() {
        return violations;
    }

    private static String describe(String headline, List<Violation> violations) {
        return violations.stream().map(Violation::inWords).collect(Collectors.joining("; ", headline + ": ", ""));
    }

    private static ObjectNode body(String headline, List<Violation> violations) {
        Map<String, List<Violation>> byPath = new LinkedHashMap<>();
        for (Violation violation : violations) {
            byPath.computeIfAbsent(violation.path(), unused -> new ArrayList<>())
                    .add(violation);
        }
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("message", headline);
        ArrayNode details = body.putArray("details");
        byPath.forEach((path, found) -> {
            ObjectNode detail = details.addObject().put("path", path);
            ArrayNode errors = detail.putArray("errors");
            found.forEach(violation -> errors.add(violation.message()));
            if (found.stream().anyMatch(violation -> !violation.hint().isEmpty())) {
                ArrayNode hints = detail.putArray("hints");
                found.forEach(violation -> hints.add(violation.hint()));
            }
        });
        return body;
    }
}
