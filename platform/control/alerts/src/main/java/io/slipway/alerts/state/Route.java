package io.slipway.alerts.state;

import io.slipway.runtime.health.Problem;
import java.util.List;

/**
 * The problems that a receiver gets. Without teams and fallback, those of everybody.
 *
 * @param teams top-level names of paths
 * @param fallback whether it gets the problems that no route takes for their team
 * @param severity the lowest one
 */
public record Route(List<String> teams, boolean fallback, Problem.Severity severity) {
    /** Takes every problem. */
    public static final Route ALL = new Route(List.of(), false, Problem.Severity.WARNING);

    /** Sorts the teams. */
    public Route {
        teams = teams.stream().distinct().sorted().toList();
    }

    /** The first segment of a path; empty for the cluster. */
    public static String team(String path) {
        int end = path.indexOf('/', 1);
        return path.isEmpty() ? "" : path.substring(1, end < 0 ? path.length() : end);
    }

    boolean takes(Problem problem, List<Route> all) {
        return takesForTeam(problem)
                || (isSevere(problem)
                        && (fallback ? all.stream().noneMatch(route -> route.takesForTeam(problem)) : teams.isEmpty()));
    }

    private boolean takesForTeam(Problem problem) {
        return isSevere(problem) && teams.contains(team(problem.path()));
    }

    private boolean isSevere(Problem problem) {
        return problem.severity().compareTo(severity) <= 0;
    }

    String inWords() {
        String problems = severity == Problem.Severity.CRITICAL ? "critical problems" : "problems";
        String rest = " that no team's receiver gets";
        if (teams.isEmpty()) {
            return fallback ? problems + rest : "all " + problems;
        }
        return problems + " of " + String.join(", ", teams) + (fallback ? ", and those" + rest : "");
    }
}
