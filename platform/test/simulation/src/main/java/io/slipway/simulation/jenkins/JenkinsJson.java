package io.slipway.simulation.jenkins;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** The JSON of the queue and the nodes, as Jenkins 2.568.2 writes it. */
final class JenkinsJson {
    static final String PREFIX = "/service/jenkins";
    private static final String ROOT = "http://ci.example" + PREFIX + "/";
    private static final String STEP =
            "org.jenkinsci.plugins.workflow.support.steps.ExecutorStepExecution$PlaceholderTask";

    private JenkinsJson() {}

    private static ObjectNode of(String type) {
        return JsonNodeFactory.instance.objectNode().put("_class", type);
    }

    /** The newest build comes first. */
    static ObjectNode queue(List<FakeJenkins.Item> queue, Function<FakeJenkins.Item, String> why) {
        ObjectNode json = of("hudson.model.Queue");
        ArrayNode items = json.putArray("items");
        for (FakeJenkins.Item item : queue) {
            ObjectNode one = of("hudson.model.Queue$BuildableItem")
                    .put("id", item.id())
                    .put("why", why.apply(item))
                    .put("buildable", true)
                    .put("pending", false)
                    .put("inQueueSince", item.since().toEpochMilli())
                    .put("buildableStartMilliseconds", item.since().toEpochMilli());
            one.set("task", task(item));
            items.insert(0, one);
        }
        return json;
    }

    private static ObjectNode task(FakeJenkins.Item item) {
        String job = "job/" + item.job() + "/";
        if (item.kind() == FakeJenkins.Kind.PIPELINE) {
            return of(STEP).put("url", job + item.id() + "/");
        }
        return of(item.kind() == FakeJenkins.Kind.FREESTYLE
                        ? "hudson.model.FreeStyleProject"
                        : "hudson.matrix.MatrixProject")
                .put("url", ROOT + job)
                .put("labelExpression", item.label().isEmpty() ? null : item.label());
    }

    static ObjectNode nodes(Map<String, FakeNode> nodes) {
        FakeNode builtIn = new FakeNode(Set.of(), 0, false);
        builtIn.connected = true;
        ObjectNode json = of("hudson.model.ComputerSet");
        ArrayNode all = json.putArray("computer");
        all.add(node("Built-In Node", builtIn).put("_class", "hudson.model.Hudson$MasterComputer"));
        nodes.forEach((name, node) -> all.add(node(name, node)));
        return json;
    }

    static ObjectNode node(String name, FakeNode node) {
        ObjectNode json = of("hudson.slaves.SlaveComputer")
                .put("displayName", name)
                .put("idle", node.builds.isEmpty())
                .put("offline", !node.isOnline())
                .put("temporarilyOffline", node.temporarilyOffline)
                .put("offlineCauseReason", node.temporarilyOffline ? node.offlineReason.replace("'", "&#039;") : "");
        String cause = node.closedByMonitor
                ? "hudson.node_monitors.DiskSpaceMonitorDescriptor$DiskSpace"
                : "hudson.slaves.OfflineCause$UserCause";
        json.set("offlineCause", node.temporarilyOffline ? of(cause).put("timestamp", 0) : null);
        ArrayNode executors = json.putArray("executors");
        node.builds(false).forEach(build -> executors.add(executor(build.item())));
        while (executors.size() < node.executors) {
            executors.addObject().put("idle", true).putNull("currentExecutable");
        }
        ArrayNode oneOff = json.putArray("oneOffExecutors");
        node.builds(true).forEach(build -> oneOff.add(executor(build.item())));
        return json;
    }

    private static JsonNode executor(FakeJenkins.Item item) {
        String type = switch (item.kind()) {
            case FREESTYLE -> "hudson.model.FreeStyleBuild";
            case PIPELINE -> STEP + "$PlaceholderExecutable";
            case MATRIX_PARENT -> "hudson.matrix.MatrixBuild";
        };
        return JsonNodeFactory.instance
                .objectNode()
                .put("idle", false)
                .set("currentExecutable", of(type).put("url", ROOT + "job/" + item.job() + "/" + item.id() + "/"));
    }

    /** Keeps the class and the fields that the parameter {@code tree} names, such as {@code a,b[c,d]}. */
    static JsonNode pruned(JsonNode json, String tree) {
        if (json.isArray()) {
            json.forEach(item -> pruned(item, tree));
        } else if (json instanceof ObjectNode object) {
            List<String> kept = new ArrayList<>(List.of("_class"));
            int depth = 0;
            int start = 0;
            for (int i = 0; i <= tree.length(); i++) {
                char next = i < tree.length() ? tree.charAt(i) : ',';
                depth += next == '[' ? 1 : next == ']' ? -1 : 0;
                if (next == ',' && depth == 0) {
                    String[] field = tree.substring(start, i).split("\\[", 2);
                    kept.add(field[0]);
                    pruned(
                            object.path(field[0]),
                            field.length == 1 ? "" : field[1].substring(0, field[1].length() - 1));
                    start = i + 1;
                }
            }
            object.retain(kept);
        }
        return json;
    }
}
