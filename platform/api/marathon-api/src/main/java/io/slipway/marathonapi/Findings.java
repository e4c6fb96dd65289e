package io.slipway.marathonapi;

import io.slipway.marathonapi.ValidationFailure.Violation;
import java.util.ArrayList;
import java.util.List;

/** Collects the problems found while reading JSON: wrong types, broken rules and unknown fields. Not thread-safe. */
final class Findings {
    private final List<Violation> wrong = new ArrayList<>();
    private final List<Violation> broken = new ArrayList<>();
    private final List<UnknownField> unknown = new ArrayList<>();

    /** Starts with these broken rules. */
    static Findings of(List<Violation> broken) {
        Findings findings = new Findings();
        findings.broken.addAll(broken);
        return findings;
    }

    void wrong(String path, String message) {
        wrong(path, message, "");
    }

    /** @param hint a readable text for the same problem */
    void wrong(String path, String message, String hint) {
        wrong.add(new Violation(path.isEmpty() ? "/" : path, message, hint));
    }

    /** Adds the problems found in the value at {@code path}. */
    void addBelow(String path, Findings found) {
        found.wrong.forEach(violation -> wrong.add(below(path, violation)));
        found.broken.forEach(violation -> broken.add(below(path, violation)));
        unknown.addAll(found.unknown);
    }

    private static Violation below(String path, Violation inner) {
        String whole = path.isEmpty() ? inner.path() : inner.path().equals("/") ? path : path + inner.path();
        return new Violation(whole, inner.message(), inner.hint());
    }

    /** Adds a broken rule: the value has the right type, but cannot be used. */
    void broken(String path, String message) {
        broken.add(new Violation(path, message));
    }

    List<Violation> wrong() {
        return List.copyOf(wrong);
    }

    List<Violation> broken() {
        return List.copyOf(broken);
    }

    void unknown(UnknownField field) {
        unknown.add(field);
    }

    List<UnknownField> unknown() {
        return List.copyOf(unknown);
    }

    /** @throws ValidationFailure if a value is missing or has the wrong type */
    void check() {
        if (!wrong.isEmpty()) {
            throw ValidationFailure.wrongShape(wrong);
        }
    }
}
