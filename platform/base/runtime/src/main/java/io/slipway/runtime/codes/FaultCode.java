package io.slipway.runtime.codes;

/** What a load balancer cannot do. */
public enum FaultCode implements Code {
    CLAIM_TAKEN,
    PORT_UNUSABLE,
    LABELS_INVALID,
    HOST_PORT_MISSING,
    HOST_UNRESOLVED,
    CERTIFICATE_MISSING,
    CERTIFICATE_FAILING,
    ADDRESS_FAILING,
    NOT_APPLIED,
    LOG_DROPPED,
    OTHER
}
