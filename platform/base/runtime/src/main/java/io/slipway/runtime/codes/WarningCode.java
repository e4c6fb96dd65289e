package io.slipway.runtime.codes;

/** What is probably a mistake in a change of definitions. */
public enum WarningCode implements Code {
    UNKNOWN_FIELD,
    DEPENDENCY_MISSING,
    SECRET_MISSING,
    HOST_TAKEN,
    NAME_TAKEN,
    HOST_MOVES,
    HOST_UNSERVED,
    EDGE_MISSING,
    EDGE_SILENT,
    IMAGE,
    DATA,
    OTHER
}
