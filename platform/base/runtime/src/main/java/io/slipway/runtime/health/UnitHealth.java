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
 * @param problems what needs a person; an unhealthy unit that names none is itself a problem
 * @param spaces the disks and volumes that it watches, the node's own disk first
 */
public record UnitHealth(
        String id,
        String name,
        String description,
        boolean healthy,
        String output,
        List<Problem> problems,
        List<Space> spaces) {
    /** The kind of {@link #asProblem}. */
    public static final String UNHEALTHY = "unit-unhealthy";

    /** Copies the lists. */
    public UnitHealth {
        problems = List.copyOf(problems);
        spaces = List.copyOf(spaces);
    }

    /** Without problems of its own. */
    public UnitHealth(String id, String name, String description, boolean healthy, String output) {
        this(id, name, description, healthy, output, List.of(), List.of());
    }

    /** The same health with these problems. */
    public UnitHealth withProblems(List<Problem> found) {
        return new UnitHealth(id, name, description, healthy, output, found, spaces);
    }

    /** The same health with these disks and volumes. */
    public UnitHealth withSpaces(List<Space> measured) {
        return new UnitHealth(id, name, description, healthy, output, problems, measured);
    }

    /** The problem that an unhealthy unit is, unless it reports one that explains that. */
    public Problem asProblem() {
        return Problem.critical(
                        UNHEALTHY, Problem.THIS_NODE, id + ": " + output, "slipway node log " + Problem.THIS_NODE)
                .withPart(id);
    }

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

        /** Reports problems. The unit is unhealthy if one is critical; without any, its output is {@code otherwise}. */
        public UnitHealth reporting(List<Problem> problems, String otherwise) {
            List<String> critical = problems.stream()
                    .filter(Problem::isCritical)
                    .map(Problem::cause)
                    .toList();
            return unlessAny(
                            critical,
                            problems.isEmpty() ? otherwise : problems.get(0).cause())
                    .withProblems(problems);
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
