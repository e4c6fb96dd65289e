package io.slipway.scheduler.http;

/**
 * Information about this server for the API.
 *
 * @param version the product's version
 * @param address as clients reach it, {@code host:port}
 * @param httpPort the port of the API
 * @param secure whether the API uses TLS
 * @param frameworkName the framework name registered with the master
 * @param role the default role of apps
 * @param failoverTimeoutSeconds how long tasks continue to run without a scheduler
 */
public record ServerInfo(
        String version,
        String address,
        int httpPort,
        boolean secure,
        String frameworkName,
        String role,
        long failoverTimeoutSeconds) {
    /** The base URL for clients. */
    String url() {
        return (secure ? "https://" : "http://") + address;
    }
}
