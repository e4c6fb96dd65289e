package io.slipway.runtime.codes;

/** What is probably a mistake in a release that is accepted. */
public enum WarningCode implements Code {
    UNKNOWN_FIELD,
    DEPENDENCY_MISSING,
    HOST_REFUSED,
    HOST_TAKEN,
    HOST_MOVES,
    HOST_UNSERVED,
    EDGE_MISSING,
    EDGE_SILENT,
    IMAGE,
    DATA,
    OTHER
}
