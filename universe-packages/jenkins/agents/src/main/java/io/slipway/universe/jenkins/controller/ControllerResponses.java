package io.slipway.universe.jenkins.controller;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.json.JsonException;
import io.slipway.universe.jenkins.pool.NodeStatus;
import io.slipway.universe.jenkins.pool.QueueItem;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses responses of controllers. Responses with an unexpected structure are rejected. */
final class ControllerResponses {
    /** The request for the queue: one for any length. */
    static final String QUEUE = "/queue/api/json?tree=items[id,why,buildable,pending,inQueueSince,"
            + "buildableStartMilliseconds,task[url,labelExpression]]";

    /** The requested fields of a node. */
    static final String NODE = "displayName,offline,temporarilyOffline,offlineCause[timestamp],offlineCauseReason,"
            + "idle,executors[idle,currentExecutable[url]],oneOffExecutors[idle,currentExecutable[url]]";

    /** The package of Jenkins's node monitors, which take nodes offline because of disks, clocks and so on. */
    private static final String MONITORS = "hudson.node_monitors.";

    /** The request for all nodes. */
    static final String NODES = "/computer/api/json?tree=computer[" + NODE + "]";

    /**
     * The end of the URL of a job or build: folders and job, optionally a part of it such as a cell of a matrix, and
     * the number of a build.
     */
    private static final Pattern BUILD = Pattern.compile("(?:^|/)((?:job/[^/]+/)+)(?:[^/]+/)??(?:(\\d+)/)?$");

    private ControllerResponses() {}

    /**
     * Parses the queue.
     *
     * @param hasPlaceholders whether the controller has the pool's {@link PlaceholderNodes}; without them the label
     *     cannot be taken from the reason
     */
    static List<QueueItem> queue(HttpResponse.Full answer, boolean hasPlaceholders) {
        List<QueueItem> items = new ArrayList<>();
        for (JsonNode item : array(answer, "items")) {
            String why = item.path("why").asText("");
            String label = item.path("task").path("labelExpression").asText("");
            if (label.isEmpty()) {
                label = hasPlaceholders ? QueueReason.label(why) : null;
            }
            long since = item.path("buildableStartMilliseconds")
                    .asLong(item.path("inQueueSince").asLong());
            boolean waits =
                    item.path("buildable").asBoolean() && !item.path("pending").asBoolean();
            if (label == null
                    && waits
                    && hasPlaceholders
                    && item.at("/task/labelExpression").isNull()) {
                label = ""; // only after the reason, because a parameter can give a label to a job that has none
            }
            boolean needsNode = waits || (label != null && QueueReason.isQuietPeriodEnding(why));
            items.add(new QueueItem(
                    item.path("id").asLong(),
                    name(item.path("task"), false),
                    label,
                    Instant.ofEpochMilli(since),
                    why,
                    needsNode));
        }
        return items;
    }

    static List<NodeStatus> nodes(HttpResponse.Full answer) {
        List<NodeStatus> nodes = new ArrayList<>();
        array(answer, "computer").forEach(computer -> nodes.add(node(computer)));
        return nodes;
    }

    /** Parses one node. A node that is temporarily offline may still run a build. */
    static NodeStatus node(JsonNode computer) {
        List<String> builds = new ArrayList<>();
        List<String> pipelines = new ArrayList<>();
        // One-off executors run what takes no slot, such as the parent of a matrix build.
        for (String kind : List.of("executors", "oneOffExecutors")) {
            for (JsonNode executor : computer.path(kind)) {
                JsonNode build = executor.path("currentExecutable");
                if (!executor.path("idle").asBoolean(true) || build.isObject()) {
                    builds.add(name(build, true));
                }
                if (build.path("_class").asText().endsWith("$PlaceholderExecutable")) {
                    pipelines.add(name(build, true));
                }
            }
        }
        if (builds.isEmpty() && !computer.path("idle").asBoolean(true)) {
            builds.add("an unnamed build");
        }
        boolean held = computer.path("temporarilyOffline").asBoolean();
        boolean online = !computer.path("offline").asBoolean(true) || (held && !builds.isEmpty());
        boolean byMonitor = computer.at("/offlineCause/_class").asText().startsWith(MONITORS);
        String unfit = held && byMonitor ? offlineMessage(computer) : "";
        return new NodeStatus(computer.path("displayName").asText(), online, held, unfit, builds, pipelines);
    }

    /** Why a node is offline. Jenkins escapes it for HTML. */
    static String offlineMessage(JsonNode computer) {
        return computer.path("offlineCauseReason")
                .asText("no reason given")
                .replace("&#039;", "'")
                .replace("&quot;", "\"")
                .replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("&amp;", "&");
    }

    /**
     * The name of a job or build, such as {@code team/shop #12}. Taken from the URL, because users can change display
     * names. Steps of pipelines have the URL of their build, with old plugins none.
     */
    private static String name(JsonNode runnable, boolean numbered) {
        String url = runnable.path("url").asText("");
        Matcher matcher = BUILD.matcher(url);
        if (!matcher.find()) {
            return url.isEmpty() ? "a pipeline step" : url;
        }
        String path = matcher.group(1).replaceFirst("^job/", "").replace("/job/", "/");
        String job = path.substring(0, path.length() - 1).replace("+", "%2B");
        String number = matcher.group(2);
        return URLDecoder.decode(job, StandardCharsets.UTF_8) + (numbered && number != null ? " #" + number : "");
    }

    private static JsonNode array(HttpResponse.Full answer, String name) {
        JsonNode found = json(answer).path(name);
        if (!found.isArray()) {
            throw new ControllerException("the response has no list '" + name + "': " + abbreviated(answer.text()));
        }
        return found;
    }

    static JsonNode json(HttpResponse.Full answer) {
        try {
            return Json.parse(answer.text());
        } catch (JsonException e) {
            throw new ControllerException("the response is not JSON: " + abbreviated(answer.text()));
        }
    }

    /** The start of a text on one line, for messages. */
    static String abbreviated(String text) {
        String line = text.replaceAll("<[^>]*>", " ").replaceAll("\\s+", " ").strip();
        return line.length() > 160 ? line.substring(0, 160) + "..." : line;
    }
}
