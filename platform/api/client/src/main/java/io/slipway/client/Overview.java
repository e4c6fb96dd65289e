package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonRecord;
import io.slipway.client.json.OmitEmpty;
import io.slipway.client.json.WriteNulls;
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

    /**
     * An app or a pod.
     *
     * @param status one word, such as {@code running}, {@code waiting} or {@code failing}
     * @param reason the cause of a bad status; may be empty
     * @param progress during a blue-green or canary release, such as {@code 3 old, 1 new, waits for approval}
     * @param held whether that release waits for the user
     */
    public record Service(
            String id,
            String status,
            String reason,
            @OmitEmpty String progress,
            Optional<Boolean> held) implements JsonRecord {}

    /**
     * A node.
     *
     * @param state such as {@code active} or {@code disconnected}
     */
    public record NodeState(String id, String state) implements JsonRecord {}

    /**
     * A task of any framework.
     *
     * @param borrows whether it runs on resources that are only lent
     * @param service the app or pod that it belongs to; may be empty
     */
    public record NodeTask(
            String id,
            String status,
            double cpus,
            String framework,
            double mem,
            String name,
            String role,
            String frameworkId,
            boolean borrows,
            @OmitEmpty String service)
            implements JsonRecord {}

    /**
     * A part of a list.
     *
     * @param statuses how many rows with each status match the search
     * @param next the cursor of the next page
     * @param previous the cursor of the page before; that of the first page is an empty text
     */
    @WriteNulls
    public record Page(
            int total,
            int offset,
            Map<String, Integer> statuses,
            Optional<String> next,
            Optional<String> previous,
            List<Json> items)
            implements JsonRecord {}

    /** The number of all apps, and of their running tasks. */
    public record Counts(long apps, long tasksRunning) implements JsonRecord {}

    /** Much cheaper than the list of apps; never empty. */
    public Optional<Counts> counts() {
        return Optional.of(api.get(PATH + "/counts", Counts.class));
    }

    /** All apps and pods that the user may see, by id. */
    public Map<String, Service> services() {
        Map<String, Service> all = new LinkedHashMap<>();
        rows("services?flat=true", Service.class).forEach(one -> all.put(one.id(), one));
        return all;
    }

    /** Empty if the user sees none with this id. */
    public Optional<Service> service(String id) {
        return ApiClient.unlessMissing(() -> api.get(Paths.below(PATH + "/services", id), Service.class));
    }

    /** The state of each node by its id, such as {@code active} or {@code disconnected}. */
    public Map<String, String> nodeStates() {
        Map<String, String> states = new LinkedHashMap<>();
        rows("nodes?sort=host", NodeState.class).forEach(node -> states.put(node.id(), node.state()));
        return states;
    }

    /** The tasks of all frameworks on a node. */
    public List<NodeTask> tasks(String agentId) {
        return rows("tasks?node=" + Paths.value(agentId), NodeTask.class);
    }

    private <T extends Record> List<T> rows(String list, Class<T> type) {
        List<T> rows = new ArrayList<>();
        String after = "";
        do {
            // The master builds all rows for each page. One of the previous release ignores "unpaged".
            Page page = api.get(PATH + "/" + list + "&unpaged=true&limit=200&after=" + Paths.value(after), Page.class);
            page.items().forEach(row -> rows.add(ApiClient.decode(row, type, PATH + "/" + list)));
            after = page.next().orElse("");
        } while (!after.isEmpty());
        return rows;
    }
}
