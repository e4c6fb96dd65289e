package io.slipway.runtime.health;

import java.util.List;

/**
 * The health of one part of a node.
 *
 * @param id the part's id, the same on all nodes, such as {@code slipway-log}
 * @param name its display name
 * @param description what it does, in one sentence
 * @param healthy whether it works
 * @param output its state; if it is unhealthy, what is wrong and what to do
 */
public record UnitHealth(String id, String name, String description, boolean healthy, String output) {
    /** A part of a node. */
    public record Unit(String id, String name, String description) {
        /** Reports that it is healthy. */
        public UnitHealth well(String output) {
            return new UnitHealth(id, name, description, true, output);
        }

        /** Reports that it is unhealthy. */
        public UnitHealth unwell(String output) {
            return new UnitHealth(id, name, description, false, output);
        }

        /** Reports the first of the problems and their number; without any, that it is healthy. */
        public UnitHealth unlessAny(List<String> problems, String otherwise) {
            return problems.isEmpty()
                    ? well(otherwise)
                    : unwell(
                            problems.get(0) + (problems.size() > 1 ? " (and " + (problems.size() - 1) + " more)" : ""));
        }

        /** Reports that it is healthy with {@code otherwise}, unless {@code trouble} is not empty. */
        public UnitHealth unless(String trouble, String otherwise) {
            return trouble.isEmpty() ? well(otherwise) : unwell(trouble);
        }
    }
}
