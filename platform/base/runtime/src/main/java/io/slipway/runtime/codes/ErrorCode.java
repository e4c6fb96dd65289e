package io.slipway.runtime.codes;

import java.util.function.Predicate;

/** Why a request has failed. The first code of a status is its general one. */
public enum ErrorCode implements Code {
    BAD_REQUEST(400),
    UNAUTHENTICATED(401),
    FORBIDDEN(403),
    POLICY_REFUSED(403),
    NOT_FOUND(404),
    AGENT_UNKNOWN(404),
    METHOD_NOT_ALLOWED(405),
    CONFLICT(409),
    LOCKED(409),
    DELETES_DATA(409),
    CHANGED(412),
    EXISTS(412),
    TOO_LARGE(413),
    UNPROCESSABLE(422),
    INVALID_DEFINITION(422),
    FORMAT_LEVEL(422),
    OVERLOADED(429),
    INTERNAL(500),
    BAD_GATEWAY(502),
    CERTIFICATE_REFUSED(502),
    UNAVAILABLE(503),
    NOT_LEADING(503),
    TIMED_OUT(504),
    /** Only clients report it. */
    UNREACHABLE(0),
    /** Only clients report it. */
    MALFORMED_RESPONSE(0);

    private final int status;

    ErrorCode(int status) {
        this.status = status;
    }

    /** The HTTP status that it usually comes with. */
    public int status() {
        return status;
    }

    /** The general code of an error status. */
    public static ErrorCode of(int status) {
        for (ErrorCode code : values()) {
            if (code.status == status) {
                return code;
            }
        }
        return status < 500 ? BAD_REQUEST : INTERNAL;
    }

    /**
     * The code of an error in Marathon's format.
     *
     * @param hasField whether its body has a field
     */
    public static ErrorCode of(int status, Predicate<String> hasField) {
        if (hasField.test("refused")) {
            return POLICY_REFUSED;
        }
        return hasField.test("deployments") ? LOCKED : hasField.test("details") ? INVALID_DEFINITION : of(status);
    }
}
