package io.slipway.client;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.slipway.client.json.JsonRecord;
import io.slipway.client.json.OmitEmpty;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The messages between load balancers and the masters, below {@code /net/v1}. */
public final class Balancers {
    private Balancers() {}

    /**
     * All apps that have labels for load balancers.
     *
     * @param version the value of {@code since} for the next request
     */
    public record Apps(String version, List<App> apps) implements JsonRecord {}

    /**
     * An app, or one of its versions.
     *
     * @param configuredAt identifies the version
     * @param responseSeconds after which a request without a response counts as failed
     * @param httpPortIndexes the ports that have a health check over HTTP
     * @param containerPorts only if a port has no host port
     * @param unreachable the tasks whose agents the masters have lost, in their last known state
     * @param versions only while several run; the current one is last
     */
    public record App(
            String id,
            String configuredAt,
            long responseSeconds,
            Map<String, String> labels,
            List<Integer> servicePorts,
            List<Integer> httpPortIndexes,
            @OmitEmpty List<Integer> containerPorts,
            @OmitEmpty List<Task> unreachable,
            List<Task> endpoints,
            @OmitEmpty List<App> versions) {}

    /**
     * A task behind a load balancer.
     *
     * @param ports on its host; -1 for one that only its container has
     * @param address on the container network
     */
    public record Task(
            String task, String host, String state, int weight, List<Integer> ports, Optional<String> address) {}

    /** What only load balancers may know. */
    public record Grants(List<Login> logins, List<TeamHosts> teams) implements JsonRecord {}

    /**
     * A secret that a version of an app names as the login of a route.
     *
     * @param pairs SHA-256 of each {@code user:password}
     * @param passwords the same of each password that holds for any user
     * @param problem why it cannot be used; empty if it can
     */
    public record Login(
            String app, String configuredAt, String name, List<String> pairs, List<String> passwords, String problem) {}

    /** The hosts that are reserved for a team, or shared with it. */
    public record TeamHosts(String path, List<String> hosts) {}

    /**
     * What a proxy reports about its requests.
     *
     * @param kind load balancers leave it out
     * @param task that of the load balancer itself
     * @param floating its floating address
     * @param holds whether its host has that now
     */
    public record Report(
            String id,
            String host,
            Optional<String> kind,
            Optional<String> task,
            Optional<String> floating,
            Optional<Boolean> holds,
            @JsonSetter(contentNulls = Nulls.FAIL) List<TaskTraffic> tasks,
            @JsonSetter(contentNulls = Nulls.FAIL) List<Refused> refused,
            @JsonSetter(contentNulls = Nulls.FAIL) List<EdgeStatus.Fault> faults,
            @JsonSetter(contentNulls = Nulls.FAIL) List<Backends> backends,
            @JsonSetter(contentNulls = Nulls.FAIL) List<RouteTraffic> routes)
            implements JsonRecord {
        private static final int NAME_MAX = 255;

        /** Checks the id and the host. */
        public Report {
            if (Stream.of(id, host).anyMatch(name -> name.isEmpty() || name.length() > NAME_MAX)) {
                throw new IllegalArgumentException("id and host: expected 1 to " + NAME_MAX + " characters");
            }
        }
    }

    /** The requests of a task. The numbers are boxed, so that the masters refuse a report that lacks one. */
    public record TaskTraffic(String task, Long weight, Long open, Long requests, Long errors, Long millis) {
        /** Checks that no number is negative. */
        public TaskTraffic {
            if (Stream.of(weight, open, requests, errors, millis).anyMatch(count -> count < 0)) {
                throw new IllegalArgumentException("weight, open, requests, errors and millis: expected 0 or more");
            }
        }
    }

    /** A version of an app that the load balancer leaves out because of its labels. */
    public record Refused(String app, String configuredAt, String reason) {}

    /**
     * Whether the load balancer reaches an app.
     *
     * @param failure names a route without a working backend; empty if the app is served
     */
    public record Backends(String app, String failure) {}

    /**
     * The requests of a route since the last report.
     *
     * @param route its first host, or its port
     * @param open those that wait for a response
     */
    public record RouteTraffic(String app, String route, Responses answers, long open) {}

    /** The numbers of responses with a status below 400, below 500, and from 500 on or none at all. */
    public record Responses(long good, long rejected, long failed) {}

    /**
     * The response to a report.
     *
     * @param tasks those for the next report
     * @param rivals the hosts that have the floating address, if there are several
     */
    public record Wanted(List<String> tasks, Optional<List<String>> rivals) implements JsonRecord {}
}
