package io.slipway.http.tls;

import io.slipway.http.Peer;
import java.security.cert.X509Certificate;
import java.util.Optional;

/** Finds revoked certificates. Thread-safe. */
@FunctionalInterface
public interface Revocation {
    /** Without revoked certificates. */
    Revocation NONE = (peer, certificate) -> Optional.empty();

    /**
     * Why a node's certificate is revoked, as a message for the client; empty if it is valid. Called for each request
     * with a certificate: must return immediately.
     */
    Optional<String> refusal(Peer peer, X509Certificate certificate);
}
