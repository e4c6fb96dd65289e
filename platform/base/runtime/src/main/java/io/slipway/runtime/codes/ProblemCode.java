package io.slipway.runtime.codes;

/** What is behind a problem whose kind has several causes. */
public enum ProblemCode implements Code {
    CRASH_LOOP,
    CANNOT_START,
    DEPENDENCY_MISSING,
    DUMP_NOT_LOADED,
    HEALTH_CHECK_FAILS,
    NODE_UNREACHABLE,
    NOT_READY,
    DOWN,
    ROUTE_DOWN,
    RECOVERING,
    CERTIFICATE_REFUSED,
    AGENTS_UNRESPONSIVE
}
