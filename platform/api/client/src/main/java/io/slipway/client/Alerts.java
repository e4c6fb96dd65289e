package io.slipway.client;

import io.slipway.client.json.Json;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Receivers of alerts, and silences: {@code /slipway/v1/alerts}. Changes outlast a failover. Thread-safe. */
public final class Alerts {
    private static final String PATH = "/slipway/v1/alerts";
    private static final int OUTAGE_RETRIES = 2;

    private final ApiClient api;

    Alerts(ApiClient api) {
        this.api = api;
    }

    /** All receivers and silences that the caller sees. */
    public record Listing(Json json) {
        /** Sorted by name. */
        public List<Receiver> receivers() {
            return json.get("receivers").items().stream().map(Receiver::new).toList();
        }

        /** Those that have not ended. */
        public List<Silence> silences() {
            return json.get("silences").items().stream().map(Silence::new).toList();
        }
    }

    /** Where alerts go. Its URL and token cannot be read. */
    public record Receiver(Json json) {
        public String name() {
            return json.get("name").text("");
        }

        /** {@code webhook}, {@code slack}, {@code alertmanager} or {@code heartbeat}. */
        public String type() {
            return json.get("type").text("");
        }

        /** What is sent to it, in words. */
        public String gets() {
            return json.get("gets").text("");
        }

        /** The number of alerts that it has not accepted yet. */
        public long waiting() {
            return json.get("waiting").number(0);
        }

        /** Why requests to it fail; empty if the last one has succeeded. */
        public Optional<String> failure() {
            return json.at("failure", "reason").text();
        }
    }

    /** Keeps problems from being sent for some time. */
    public record Silence(Json json) {
        public String id() {
            return json.get("id").text("");
        }

        /** The problems that it is for, in words. */
        public String covers() {
            return json.get("covers").text("");
        }

        /** The ids of the present problems among them. */
        public List<String> problems() {
            return json.get("problems").texts();
        }

        public Instant until() {
            return Instant.parse(json.get("until").text(Instant.EPOCH.toString()));
        }
    }

    public Listing list() {
        return new Listing(api.get(PATH));
    }

    /**
     * Adds a receiver.
     *
     * @param fields such as {@code {"type":"slack","url":"https://...","teams":["shop"]}}
     * @throws ClientException with status 409 if another receiver has the name
     */
    public Receiver add(String name, Json fields) {
        return new Receiver(repeated("PUT", path("receivers", name), fields));
    }

    /** Changes these fields of a receiver. */
    public Receiver update(String name, Json fields) {
        return new Receiver(repeated("PATCH", path("receivers", name), fields));
    }

    /** Removes a receiver with the alerts that wait for it. */
    public void remove(String name) {
        Json unused = repeated("DELETE", path("receivers", name), Json.MISSING);
    }

    /**
     * Lets the leader send a test.
     *
     * @throws ClientException with status 424 if the receiver does not accept it
     */
    public void test(String name) {
        Json unused = api.send("POST", path("receivers", name) + "/test", Json.MISSING);
    }

    /**
     * Sets a silence, or replaces that with this id.
     *
     * @param fields such as {@code {"path":"/shop","seconds":3600,"reason":"migration"}}
     */
    public Silence silence(String id, Json fields) {
        return new Silence(repeated("PUT", path("silences", id), fields));
    }

    /** @throws ClientException with status 404 if the silence has ended */
    public void unsilence(String id) {
        Json unused = repeated("DELETE", path("silences", id), Json.MISSING);
    }

    private Json repeated(String method, String path, Json body) {
        AtomicInteger left = new AtomicInteger(OUTAGE_RETRIES);
        return api.change(method, path, body, () -> left.getAndDecrement() > 0);
    }

    private static String path(String kind, String name) {
        return PATH + "/" + kind + "/"
                + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
