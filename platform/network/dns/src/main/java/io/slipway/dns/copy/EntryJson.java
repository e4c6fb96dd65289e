package io.slipway.dns.copy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.dns.names.Entry;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Entries as masters send them to each other. */
final class EntryJson {
    private EntryJson() {}

    static ObjectNode write(Entry entry) {
        ObjectNode json = Json.object();
        if (entry instanceof Entry.Host host) {
            return json.put("type", "host").put("name", host.name()).set("addresses", Json.texts(host.addresses()));
        } else if (entry instanceof Entry.Master master) {
            return json.put("type", "master")
                    .put("id", master.id())
                    .put("host", master.host())
                    .put("port", master.port())
                    .put("leads", master.leads())
                    .put("answers", master.answers());
        } else if (entry instanceof Entry.Agent agent) {
            return json.put("type", "agent")
                    .put("id", agent.id())
                    .put("host", agent.host())
                    .put("port", agent.port());
        } else if (entry instanceof Entry.Framework framework) {
            return json.put("type", "framework")
                    .put("id", framework.id())
                    .put("name", framework.name())
                    .put("host", framework.host())
                    .put("port", framework.port());
        }
        return entry instanceof Entry.Backend backend ? backend(backend) : task((Entry.Task) entry);
    }

    private static ObjectNode backend(Entry.Backend backend) {
        return Json.object()
                .put("type", "backend")
                .put("frameworkId", backend.frameworkId())
                .put("id", backend.id())
                .put("agentId", backend.agentId())
                .put("framework", backend.framework())
                .put("owner", backend.owner())
                .put("app", backend.app())
                .put("state", backend.state())
                .set("labels", ports(backend.labels()));
    }

    private static JsonNode ports(List<Entry.Port> ports) {
        return Json.array(
                ports,
                port -> Json.object()
                        .put("number", port.number())
                        .put("name", port.name())
                        .put("protocol", port.protocol()));
    }

    private static ObjectNode task(Entry.Task task) {
        ObjectNode json = Json.object();
        json.put("type", "task")
                .put("frameworkId", task.frameworkId())
                .put("id", task.id())
                .put("framework", task.framework())
                .put("name", task.name())
                .put("agentId", task.agentId());
        if (task.listed() != Entry.Listed.ALWAYS) {
            json.put("listed", task.listed().name());
        }
        task.hostPorts().forEach(json.putArray("hostPorts")::add);
        List<Entry.Port> announced = task.announced();
        return announced == null ? json : json.set("announced", ports(announced));
    }

    /** Empty for a type that a later version has added. */
    static Optional<Entry> read(JsonPart json) {
        Function<String, String> text = name -> json.get(name).text();
        return Optional.ofNullable(
                switch (text.apply("type")) {
                    case "host" -> new Entry.Host(text.apply("name"), json.list("addresses", JsonPart::text));
                    case "master" ->
                        new Entry.Master(
                                text.apply("id"),
                                text.apply("host"),
                                json.get("port").wholeInt(),
                                json.get("leads").bool(),
                                json.get("answers").bool());
                    case "agent" ->
                        new Entry.Agent(
                                text.apply("id"),
                                text.apply("host"),
                                json.get("port").wholeInt());
                    case "framework" ->
                        new Entry.Framework(
                                text.apply("id"),
                                text.apply("name"),
                                text.apply("host"),
                                json.get("port", JsonPart::wholeInt, 0));
                    case "task" ->
                        new Entry.Task(
                                        text.apply("frameworkId"),
                                        text.apply("id"),
                                        text.apply("framework"),
                                        text.apply("name"),
                                        text.apply("agentId"),
                                        json.maybe("announced", ports -> ports.elements(EntryJson::port)),
                                        json.list("hostPorts", JsonPart::wholeInt))
                                .with(Entry.Listed.valueOf(json.get("listed", JsonPart::text, "ALWAYS")));
                    case "backend" ->
                        new Entry.Backend(
                                text.apply("frameworkId"),
                                text.apply("id"),
                                text.apply("agentId"),
                                text.apply("framework"),
                                text.apply("owner"),
                                text.apply("app"),
                                text.apply("state"),
                                json.list("labels", EntryJson::port));
                    default -> null;
                });
    }

    private static Entry.Port port(JsonPart json) {
        return new Entry.Port(
                json.get("number").wholeInt(),
                json.get("name").text(),
                json.get("protocol").text());
    }
}
