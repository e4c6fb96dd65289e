package io.slipway.http.tls;

import javax.net.ssl.SSLContext;

/**
 * The TLS configuration of a server.
 *
 * @param context the server's certificate and trusted authorities
 * @param clients whether clients need a trusted certificate
 * @param revocation checked for each request, so it also applies to open connections
 */
public record ServerTls(SSLContext context, Clients clients, Revocation revocation) {
    /** Without revocation. */
    public ServerTls(SSLContext context, Clients clients) {
        this(context, clients, Revocation.NONE);
    }

    /** Who can connect. */
    public enum Clients {
        /** Everybody; but if a client has a certificate, it must be trusted. */
        ANYBODY,
        /** Only clients with a trusted certificate. */
        CERTIFIED
    }
}
