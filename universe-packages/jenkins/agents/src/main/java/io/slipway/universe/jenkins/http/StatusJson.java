package io.slipway.universe.jenkins.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.universe.jenkins.pool.PoolStatus;
import io.slipway.universe.jenkins.pool.Template;
import java.util.Locale;
import java.util.Optional;

/** The state of a pool as JSON. */
final class StatusJson {
    private StatusJson() {}

    static ObjectNode of(PoolAccess.Snapshot snapshot) {
        PoolStatus status = snapshot.status();
        ObjectNode json = Json.object();
        ArrayNode controllers = json.putArray("controllers");
        status.controllers().forEach(controller -> {
            ObjectNode one = controllers.addObject();
            one.put("name", controller.name());
            one.put("url", snapshot.addresses().get(controller.name()));
            one.put("reachable", controller.problem() == null);
            one.put("problem", controller.problem());
            ArrayNode queue = one.putArray("queue");
            controller.queue().forEach(waiting -> waiting(waiting, queue.addObject()));
            one.put("contacted", controller.contacted());
        });
        ArrayNode templates = json.putArray("templates");
        status.templates().forEach(template -> {
            template(template.template(), templates.addObject())
                    .put("running", template.running())
                    .put("problem", template.problem());
        });
        ArrayNode agents = json.putArray("agents");
        status.agents().forEach(agent -> agent(agent, agents.addObject()));
        ObjectNode waits = json.putObject("waits");
        status.waits()
                .forEach((label, figures) -> waits.putObject(label)
                        .put("count", figures.count())
                        .put("p50_seconds", figures.p50())
                        .put("p95_seconds", figures.p95()));
        ArrayNode broken = json.putArray("broken");
        status.broken().forEach(one -> {
            ObjectNode agent = broken.addObject()
                    .put("agent", one.agent())
                    .put("template", one.template())
                    .put("when", one.when().toString())
                    .put("why", one.why());
            one.builds().forEach(agent.putArray("builds")::add);
        });
        ArrayNode jobs = json.putArray("jobs");
        status.jobs().entrySet().stream()
                .sorted(java.util.Map.Entry.comparingByKey())
                .forEach(job -> jobs.addObject()
                        .put("job", job.getKey())
                        .put("builds", job.getValue().builds())
                        .put("cpu_seconds", Math.round(job.getValue().cpuSeconds() * 10) / 10.0));
        return json;
    }

    private static void waiting(PoolStatus.Waiting waiting, ObjectNode json) {
        json.put("id", waiting.item().id());
        json.put("job", waiting.item().job());
        json.put("label", waiting.label());
        json.put("since", waiting.item().since().toString());
        json.put("why", waiting.item().why());
        json.put("buildable", waiting.item().needsNode());
        json.put("served_by", waiting.servedBy());
        json.put("reason", waiting.reason());
        Optional.ofNullable(waiting.waitsFor())
                .ifPresent(why -> json.put("code", why.code().text()));
    }

    static ObjectNode template(Template template, ObjectNode json) {
        json.put("name", template.name());
        ArrayNode labels = json.putArray("labels");
        template.labels().forEach(labels::add);
        json.put("cpus", template.size().cpus());
        json.put("mem", template.size().memMb());
        json.put("disk", template.size().diskMb());
        json.put("minimum", template.minimum());
        json.put("maximum", template.maximum());
        json.put("idle_minutes", template.idle().toSeconds() / 60.0);
        json.put("one_shot", template.oneShot());
        json.put("executors", template.executors());
        json.put("priority", template.sharing().priority());
        json.put("revocable", template.sharing().revocable());
        return json.put("weight", template.weight());
    }

    private static void agent(PoolStatus.AgentStatus agent, ObjectNode json) {
        json.put("name", agent.name());
        json.put("controller", agent.controller());
        json.put("template", agent.template());
        json.put("state", agent.state().name().toLowerCase(Locale.ROOT));
        json.put("since", agent.since().toString());
        json.put("task", agent.agentId() == null ? null : agent.task());
        json.put("node", agent.host());
        json.put("problem", agent.problem());
        json.put("job", agent.build());
    }
}
