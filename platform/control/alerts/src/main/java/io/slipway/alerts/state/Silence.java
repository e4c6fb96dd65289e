package io.slipway.alerts.state;

import io.slipway.runtime.health.Problem;
import java.time.Instant;

/**
 * Holds back the problems that match all of its conditions. An empty condition matches everything.
 *
 * @param problem the id of a problem
 * @param path matches the workloads at and below it; {@code /} also matches the problems of the cluster
 * @param by who has set it; empty without logins
 */
public record Silence(
        String id, String problem, String kind, String subject, String path, Instant until, String by, String reason) {
    public boolean covers(Problem other) {
        return (problem.isEmpty() || problem.equals(other.id()))
                && (kind.isEmpty() || kind.equals(other.kind()))
                && (subject.isEmpty() || subject.equals(other.subject()))
                && (path.equals("/")
                        || path.equals(other.path())
                        || other.path().startsWith(path + "/"));
    }

    /** What it covers. */
    public String inWords() {
        return problem.isEmpty()
                ? (kind.isEmpty() ? "all problems" : kind)
                        + (subject.isEmpty() ? "" : " of " + subject)
                        + (path.equals("/") ? "" : " in " + path)
                : problem;
    }
}
