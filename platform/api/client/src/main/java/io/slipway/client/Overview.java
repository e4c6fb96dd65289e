package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The states of apps and pods in the words that the web UI shows too. */
public final class Overview {
    private static final String PATH = "/slipway/v1/overview";

    private final ApiClient api;

    Overview(ApiClient api) {
        this.api = api;
    }

    /** An app or a pod. */
    public record Service(Json json) {
        public String id() {
            return json.get("id").text("");
        }

        /** One word, such as {@code running}, {@code waiting} or {@code failing}. */
        public String status() {
            return json.get("status").text("");
        }

        /** The cause of a bad status; may be empty. */
        public String reason() {
            return json.get("reason").text("");
        }

        /** During a blue-green or canary release, such as {@code 3 old, 1 new, waits for approval}; else empty. */
        public String progress() {
            return json.get("progress").text("");
        }
    }

    /** The number of all apps, and of their running tasks. */
    public record Counts(long apps, long tasksRunning) {}

    /** Much cheaper than the list of apps; never empty. */
    public Optional<Counts> counts() {
        Json json = api.get(PATH + "/counts");
        return Optional.of(
                new Counts(json.get("apps").number(0), json.get("tasksRunning").number(0)));
    }

    /** All apps and pods that the user may see, by id. */
    public Map<String, Service> services() {
        Map<String, Service> all = new LinkedHashMap<>();
        rows("services?flat=true").stream().map(Service::new).forEach(one -> all.put(one.id(), one));
        return all;
    }

    /** Empty if the user sees none with this id. */
    public Optional<Service> service(String id) {
        try {
            return Optional.of(new Service(api.get(Paths.below(PATH + "/services", id))));
        } catch (ClientException e) {
            if (e.status() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The state of each node by its id, such as {@code active} or {@code disconnected}. */
    public Map<String, String> nodeStates() {
        Map<String, String> states = new LinkedHashMap<>();
        rows("nodes?sort=host")
                .forEach(row -> row.get("state")
                        .text()
                        .ifPresent(state -> states.put(row.get("id").text(""), state)));
        return states;
    }

    /** The tasks of all frameworks on a node, each with {@code id}, {@code status}, {@code cpus} and {@code mem}. */
    public List<Json> tasks(String agentId) {
        return rows("tasks?node=" + Paths.value(agentId));
    }

    private List<Json> rows(String list) {
        List<Json> rows = new ArrayList<>();
        String after = "";
        do {
            // The master builds all rows for each page. One of the previous release ignores "unpaged".
            Json page = api.get(PATH + "/" + list + "&unpaged=true&limit=200&after=" + Paths.value(after));
            rows.addAll(page.get("items").items());
            after = page.get("next").text("");
        } while (!after.isEmpty());
        return rows;
    }
}
