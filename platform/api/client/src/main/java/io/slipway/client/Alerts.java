package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Receivers of alerts, and silences: {@code /slipway/v1/alerts}. Changes outlast a failover. Thread-safe. */
public final class Alerts {
    private static final String PATH = "/slipway/v1/alerts";
    private static final int OUTAGE_RETRIES = 2;

    private final ApiClient api;

    Alerts(ApiClient api) {
        this.api = api;
    }

    /** All receivers and silences that the caller sees. */
    public record Listing(List<Receiver> receivers, List<Silence> silences) implements JsonRecord {}

    /**
     * Where alerts go. Its URL and token cannot be read.
     *
     * @param type {@code webhook}, {@code slack}, {@code alertmanager} or {@code heartbeat}
     * @param server like {@code version}, only shown to those who manage it
     * @param gets what is sent to it, in words
     * @param waiting the number of alerts that it has not accepted yet
     * @param failure present from a failed request until one succeeds
     */
    public record Receiver(
            String name,
            String type,
            Optional<String> server,
            List<String> teams,
            boolean fallback,
            String severity,
            long everySeconds,
            String gets,
            String state,
            int waiting,
            Optional<Failure> failure,
            Optional<String> version)
            implements JsonRecord {}

    /** Why the requests to a receiver fail. */
    public record Failure(Instant since, String reason) {}

    /** A new receiver, or the change of one. What it leaves out stays, or has its default. */
    public record ReceiverChange(
            Optional<String> type,
            Optional<String> url,
            Optional<String> token,
            Optional<String> ca,
            Optional<List<String>> teams,
            Optional<Boolean> fallback,
            Optional<String> severity,
            Optional<Long> everySeconds)
            implements JsonRecord {
        /** Leaves out the URL and the token, which are secret. */
        @Override
        public String toString() {
            return "a change of a receiver";
        }
    }

    /**
     * Keeps problems from being sent for some time.
     *
     * @param by who has set it; empty without logins
     * @param covers the problems that it is for, in words
     * @param problems the ids of the present problems among them
     */
    public record Silence(
            String id,
            String problem,
            String kind,
            String subject,
            String path,
            Instant until,
            String by,
            String reason,
            String covers,
            List<String> problems)
            implements JsonRecord {}

    /** The request for a silence, which holds back the problems that match all of its conditions. */
    public record SilenceRequest(
            Optional<String> problem,
            Optional<String> kind,
            Optional<String> subject,
            Optional<String> path,
            long seconds,
            Optional<String> reason)
            implements JsonRecord {}

    public Listing list() {
        return api.get(PATH, Listing.class);
    }

    /**
     * Adds a receiver.
     *
     * @throws ClientException with status 409 if another receiver has the name
     */
    public Receiver add(String name, ReceiverChange fields) {
        return ApiClient.decode(repeated("PUT", path("receivers", name), fields.json()), Receiver.class, PATH);
    }

    /** Changes these fields of a receiver. */
    public Receiver update(String name, ReceiverChange fields) {
        return ApiClient.decode(repeated("PATCH", path("receivers", name), fields.json()), Receiver.class, PATH);
    }

    /** Removes a receiver with the alerts that wait for it. */
    public void remove(String name) {
        repeated("DELETE", path("receivers", name), Json.MISSING);
    }

    /**
     * Lets the leader send a test.
     *
     * @throws ClientException with status 424 if the receiver does not accept it
     */
    public void test(String name) {
        api.send("POST", path("receivers", name) + "/test", Json.MISSING);
    }

    /** Sets a silence, or replaces that with this id. */
    public Silence silence(String id, SilenceRequest request) {
        return ApiClient.decode(repeated("PUT", path("silences", id), request.json()), Silence.class, PATH);
    }

    /** @throws ClientException with status 404 if the silence has ended */
    public void unsilence(String id) {
        repeated("DELETE", path("silences", id), Json.MISSING);
    }

    private Json repeated(String method, String path, Json body) {
        return api.changeThroughFailover(method, path, body, OUTAGE_RETRIES);
    }

    private static String path(String kind, String name) {
        return PATH + "/" + kind + "/" + Paths.segment(name);
    }
}
