package io.slipway.dns.copy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.dns.names.Entry;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonForms;
import io.slipway.json.JsonPart;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Entries as masters send them to each other. */
final class EntryJson {
    private static final Map<String, Class<? extends Entry>> TYPES = Map.of(
            "host",
            Entry.Host.class,
            "master",
            Entry.Master.class,
            "agent",
            Entry.Agent.class,
            "framework",
            Entry.Framework.class,
            "task",
            Entry.Task.class,
            "backend",
            Entry.Backend.class);
    private static final JsonCodec JSON =
            new JsonCodec(JsonForms.as(Entry.Task.class, SentTask.class, SentTask::of, SentTask::task));

    private EntryJson() {}

    /** A task without what the receiver computes. */
    private record SentTask(
            String frameworkId,
            String id,
            String framework,
            String name,
            String agentId,
            @Nullable List<Entry.Port> announced,
            List<Integer> hostPorts,
            Optional<Entry.Listed> listed,
            Optional<Entry.OwnAddress> container) {
        static SentTask of(Entry.Task it) {
            return new SentTask(
                    it.frameworkId(),
                    it.id(),
                    it.framework(),
                    it.name(),
                    it.agentId(),
                    it.announced(),
                    it.hostPorts(),
                    Optional.of(it.listed()).filter(listed -> listed != Entry.Listed.ALWAYS),
                    it.container());
        }

        Entry.Task task() {
            return new Entry.Task(frameworkId, id, framework, name, agentId, announced, hostPorts)
                    .with(listed.orElse(Entry.Listed.ALWAYS))
                    .in(container);
        }
    }

    static ObjectNode write(Entry entry) {
        String type = TYPES.keySet().stream()
                .filter(name -> entry.getClass() == TYPES.get(name))
                .findAny()
                .orElseThrow();
        return JSON.tree(entry).put("type", type);
    }

    /** Empty for a type that a later version has added. */
    static Optional<Entry> read(JsonPart json) {
        return Optional.ofNullable(TYPES.get(json.get("type").text())).map(type -> JSON.read(json.json(), type));
    }
}
