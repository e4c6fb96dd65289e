package io.slipway.universe.edge.route;

import io.slipway.runtime.codes.FaultCode;

/**
 * Something that the load balancer cannot do.
 *
 * @param app whose route is left out; empty if it concerns no single app
 * @param service the one that does not get a claim; otherwise empty
 * @param claim the host with its path, or the port, that is taken or lacks a certificate; otherwise empty
 */
public record Fault(FaultCode code, String app, String service, String claim) {
    /** Creates one without a claim. */
    public Fault(FaultCode code, String app) {
        this(code, app, "", "");
    }
}
