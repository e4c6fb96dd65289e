package io.slipway.http.jetty;

import io.slipway.http.tls.ServerTls;
import io.slipway.runtime.config.Problems;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The configuration of a server.
 *
 * @param host the name or address to listen on; default {@code 127.0.0.1}
 * @param port 0 to 65535; 0 for any free one
 * @param allowedHosts names and addresses, besides loopback, that are accepted in {@code Host}
 * @param maxBodyBytes the maximum size of a request body, default 16 MiB; larger ones get 413
 * @param maxBodiesBytes the maximum total size of request bodies in memory, default 128 MiB; further ones get 429
 * @param maxStreamQueueBytes the maximum queue of one stream, default 1 MiB; if the client is slower, the stream is
 *     closed
 * @param maxThreads the number of threads, at least 8; default 32
 * @param idleTimeout the time-out of idle connections; default 60 s
 * @param stopTimeout how long a stop waits for requests in progress; default 3 s
 * @param tls the TLS configuration; default plain HTTP
 * @param relayed the decoded paths whose requests are passed to the handler without their body, and can be proxied with
 *     {@link io.slipway.http.HttpResponse.Relay}; default none
 */
public record HttpServerConfig(
        String host,
        int port,
        Set<String> allowedHosts,
        int maxBodyBytes,
        long maxBodiesBytes,
        int maxStreamQueueBytes,
        int maxThreads,
        Duration idleTimeout,
        Duration stopTimeout,
        Optional<ServerTls> tls,
        Predicate<String> relayed) {
    /** @throws io.slipway.runtime.config.ConfigException with all problems */
    public HttpServerConfig {
        allowedHosts = Set.copyOf(allowedHosts);
        Problems problems = new Problems();
        problems.check(!host.isBlank(), "host is empty: expected a name or an address such as 127.0.0.1");
        problems.check(port >= 0 && port <= 65_535, "port " + port + ": expected 0 to 65535");
        problems.check(maxBodyBytes > 0, "max-body-bytes " + maxBodyBytes + ": expected 1 or more");
        problems.check(
                maxBodiesBytes >= maxBodyBytes,
                "max-bodies-bytes " + maxBodiesBytes + ": expected no less than max-body-bytes");
        problems.check(
                maxStreamQueueBytes > 0, "max-stream-queue-bytes " + maxStreamQueueBytes + ": expected 1 or more");
        problems.check(maxThreads >= 8, "max-threads " + maxThreads + ": expected 8 or more");
        problems.check(!idleTimeout.isNegative() && !idleTimeout.isZero(), "idle-timeout must be above zero");
        problems.check(!stopTimeout.isNegative(), "stop-timeout must not be negative");
        problems.throwIfAny();
    }

    /** Without TLS. */
    public HttpServerConfig(
            String host,
            int port,
            Set<String> allowedHosts,
            int maxBodyBytes,
            long maxBodiesBytes,
            int maxStreamQueueBytes,
            int maxThreads,
            Duration idleTimeout,
            Duration stopTimeout) {
        this(
                host,
                port,
                allowedHosts,
                maxBodyBytes,
                maxBodiesBytes,
                maxStreamQueueBytes,
                maxThreads,
                idleTimeout,
                stopTimeout,
                Optional.empty(),
                HttpServerConfig::isNone);
    }

    private static boolean isNone(String path) {
        return false;
    }

    /** The defaults, on loopback. */
    public static HttpServerConfig loopback(int port) {
        return on("127.0.0.1", port, Set.of());
    }

    /** A copy with another limit for the total size of request bodies. */
    public HttpServerConfig withMaxBodiesBytes(long bytes) {
        return new HttpServerConfig(
                host,
                port,
                allowedHosts,
                (int) Math.min(maxBodyBytes, bytes),
                bytes,
                maxStreamQueueBytes,
                maxThreads,
                idleTimeout,
                stopTimeout,
                tls,
                relayed);
    }

    /** A copy with or without TLS. */
    public HttpServerConfig withTls(Optional<ServerTls> spoken) {
        return new HttpServerConfig(
                host,
                port,
                allowedHosts,
                maxBodyBytes,
                maxBodiesBytes,
                maxStreamQueueBytes,
                maxThreads,
                idleTimeout,
                stopTimeout,
                spoken,
                relayed);
    }

    /** A copy with other paths for proxied requests. */
    public HttpServerConfig withRelayed(Predicate<String> paths) {
        return new HttpServerConfig(
                host,
                port,
                allowedHosts,
                maxBodyBytes,
                maxBodiesBytes,
                maxStreamQueueBytes,
                maxThreads,
                idleTimeout,
                stopTimeout,
                tls,
                paths);
    }

    /** The defaults, on another address. */
    public static HttpServerConfig on(String host, int port, Set<String> allowedHosts) {
        return new HttpServerConfig(
                host,
                port,
                allowedHosts,
                16 * 1024 * 1024,
                128L * 1024 * 1024,
                1024 * 1024,
                32,
                Duration.ofSeconds(60),
                Duration.ofSeconds(3));
    }
}
