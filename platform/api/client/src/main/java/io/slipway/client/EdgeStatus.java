package io.slipway.client;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.slipway.client.json.JsonRecord;
import io.slipway.client.json.OmitEmpty;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What one instance of a load balancer serves. Counts are since its last reload.
 *
 * @param name of the load balancer; only the masters' list has it
 * @param serves false until HAProxy has started
 * @param certificates only the instance's own page has them, because one can have the hosts of several teams
 * @param faults what it leaves out of apps
 */
public record EdgeStatus(
        @OmitEmpty String name,
        String host,
        boolean serves,
        List<Route> routes,
        Optional<List<Certificate>> certificates,
        List<String> problems,
        List<Fault> faults,
        Optional<Floating> floating)
        implements JsonRecord {
    /**
     * The hosts and the port that lead to a service.
     *
     * @param port 0 if it has none
     */
    public record Route(
            @JsonUnwrapped Counts counts,
            String service,
            String mode,
            int port,
            List<String> hosts,
            List<Backend> backends) {}

    /** A task behind a route. */
    public record Backend(@JsonUnwrapped Counts counts, String address, String state) {}

    /** The open connections, and all requests and errors. */
    public record Counts(long open, long requests, long errors) {}

    /** A certificate, with the secret that has it. */
    public record Certificate(String secret, List<String> names, Instant expires) implements JsonRecord {}

    /** Why a part of an app is not served. */
    public record Fault(
            String app,
            String reason,
            Optional<Boolean> critical,
            Optional<String> code,
            Optional<String> service,
            Optional<String> claim)
            implements JsonRecord {}

    /**
     * The floating addresses.
     *
     * @param holder the instance that has them; may be empty
     * @param rivals the instances that have them at once
     */
    public record Floating(List<String> addresses, String holder, List<String> rivals) {}

    /** The instances of all load balancers that respond. */
    public record Listing(List<EdgeStatus> edges) {}
}
