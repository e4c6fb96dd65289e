package io.slipway.runtime.health;

import io.slipway.runtime.codes.ProblemCode;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * Something that needs a person. Components report it with their {@link UnitHealth} for as long as it lasts.
 *
 * @param id the same for as long as it lasts: {@code kind:subject}, or {@code kind:subject:part}
 * @param kind such as {@code disk-full}; {@code docs/reference/problems.md} lists all
 * @param subject the app, job, node or other thing that has it
 * @param path of the workload, which decides its team and who sees it; empty for a problem of the cluster
 * @param cause one sentence; it may change while the problem lasts
 * @param since its start; {@link Instant#EPOCH} lets the list take the time when it first sees it
 * @param next the command to run next
 * @param code the text of a {@link ProblemCode} if its kind has several causes. The log does not keep it
 */
public record Problem(
        String id,
        String kind,
        Severity severity,
        String subject,
        String path,
        String cause,
        Instant since,
        String next,
        Optional<String> code) {
    /** As a subject, or in a command: the list replaces it with the address of the node that reports the problem. */
    public static final String THIS_NODE = "<node>";

    /** How urgent a problem is, worst first. */
    public enum Severity {
        /** Something does not work. */
        CRITICAL,
        /** Something will stop working, works in part, or waits for a person. */
        WARNING;

        /** As APIs and metrics write it. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Reads {@link #text}; anything unknown is a warning. */
        public static Severity of(String text) {
            return text.equals(CRITICAL.text()) ? CRITICAL : WARNING;
        }
    }

    /** Creates one without a code. */
    public Problem(
            String id,
            String kind,
            Severity severity,
            String subject,
            String path,
            String cause,
            Instant since,
            String next) {
        this(id, kind, severity, subject, path, cause, since, next, Optional.empty());
    }

    /** A problem of the cluster whose start is not known. */
    public static Problem warning(String kind, String subject, String cause, String next) {
        return new Problem(kind + ":" + subject, kind, Severity.WARNING, subject, "", cause, Instant.EPOCH, next);
    }

    /** See {@link #warning}. */
    public static Problem critical(String kind, String subject, String cause, String next) {
        return warning(kind, subject, cause, next).criticalIf(true);
    }

    /** The same problem, critical or a warning. */
    public Problem criticalIf(boolean critical) {
        return new Problem(
                id, kind, critical ? Severity.CRITICAL : Severity.WARNING, subject, path, cause, since, next, code);
    }

    /** One of several problems of this kind and subject, such as one for each disk of a node. */
    public Problem withPart(String part) {
        return new Problem(id + ":" + part, kind, severity, subject, path, cause, since, next, code);
    }

    /** The same problem, of the workload at this path. */
    public Problem withPath(String workload) {
        return new Problem(id, kind, severity, subject, workload, cause, since, next, code);
    }

    /** The same problem with a known start. */
    public Problem withSince(Instant start) {
        return new Problem(id, kind, severity, subject, path, cause, start, next, code);
    }

    /** The same problem with another cause. */
    public Problem withCause(String text) {
        return new Problem(id, kind, severity, subject, path, text, since, next, code);
    }

    /** The same problem with this address in place of {@link #THIS_NODE}. */
    public Problem onNode(String host) {
        return new Problem(
                id.replace(THIS_NODE, host),
                kind,
                severity,
                subject.replace(THIS_NODE, host),
                path,
                cause,
                since,
                next.replace(THIS_NODE, host),
                code);
    }

    /** Whether something does not work. */
    public boolean isCritical() {
        return severity == Severity.CRITICAL;
    }

    /** The same problem with what is behind it. */
    public Problem with(ProblemCode behind) {
        return withCode(Optional.of(behind.text()));
    }

    /** Whether this is behind it. */
    public boolean is(ProblemCode behind) {
        return code.equals(Optional.of(behind.text()));
    }

    /** As the API shows it: without a code of its own, that is its kind. */
    public Problem shown() {
        return withCode(code.or(() -> Optional.of(kind)));
    }

    /** As the log has it, which earlier releases must be able to read. */
    public Problem stored() {
        return withCode(Optional.empty());
    }

    private Problem withCode(Optional<String> other) {
        return new Problem(id, kind, severity, subject, path, cause, since, next, other);
    }
}
