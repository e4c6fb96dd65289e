package io.slipway.master.http;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.master.tasks.Task;
import io.slipway.master.view.AgentView;
import io.slipway.master.view.FrameworkView;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.FrameworkInfo.Capability;
import io.slipway.mesosapi.json.MesosJson;
import io.slipway.mesosapi.json.OperatorJson;
import io.slipway.resources.Resources;
import io.slipway.resources.Revocable;
import java.util.Collection;
import java.util.Set;
import java.util.TreeMap;

/** The state of the cluster in the messages of the operator API v1. Each method fills the member of its response. */
final class OperatorViews {
    /** Operators see the role of each offer. */
    private static final Set<Capability> OPERATORS_KNOW = Set.of(Capability.MULTI_ROLE);

    private final Endpoint endpoint;
    private final OfferForm offerForm;

    OperatorViews(MasterAccess access, Endpoint endpoint) {
        this.endpoint = endpoint;
        this.offerForm = new OfferForm(() -> access.agentUrls(), endpoint);
    }

    void state(MasterView view, ObjectNode member) {
        tasks(view, member.putObject("get_tasks"));
        executors(view, member.putObject("get_executors"));
        frameworks(view, member.putObject("get_frameworks"));
        agents(view, member.putObject("get_agents"));
    }

    void agents(MasterView view, ObjectNode member) {
        ArrayNode agents = member.putArray("agents");
        view.agents().forEach(agent -> agents.add(agent(agent)));
        ArrayNode recovered = member.putArray("recovered_agents");
        new TreeMap<>(view.awaited()).values().forEach(info -> recovered.add(MesosJson.agent(info)));
    }

    void frameworks(MasterView view, ObjectNode member) {
        ArrayNode frameworks = member.putArray("frameworks");
        view.frameworks().forEach(framework -> frameworks.add(framework(framework)));
        ArrayNode completed = member.putArray("completed_frameworks");
        view.ended().forEach(framework -> completed.add(framework(framework)));
    }

    ObjectNode framework(FrameworkView framework) {
        ObjectNode entry = JsonNodeFactory.instance.objectNode();
        entry.set("framework_info", MesosJson.framework(framework.info()));
        entry.put("active", framework.connected())
                .put("connected", framework.connected())
                .put("recovered", framework.recovered());
        entry.set("registered_time", OperatorJson.time(framework.registeredAt()));
        if (framework.reregisteredAt() != null) {
            entry.set("reregistered_time", OperatorJson.time(framework.reregisteredAt()));
        }
        if (framework.disconnectedAt() != null) {
            entry.set("unregistered_time", OperatorJson.time(framework.disconnectedAt()));
        }
        ArrayNode offers = entry.putArray("offers");
        framework.offers().forEach(open -> offers.add(offerForm.of(open.offer(), OPERATORS_KNOW)));
        entry.set("allocated_resources", MesosJson.resources(framework.used()));
        entry.set("offered_resources", MesosJson.resources(framework.offered()));
        return entry;
    }

    void tasks(MasterView view, ObjectNode member) {
        ArrayNode tasks = member.putArray("tasks");
        ArrayNode unreachable = member.putArray("unreachable_tasks");
        ArrayNode completed = member.putArray("completed_tasks");
        member.putArray("pending_tasks");
        member.putArray("orphan_tasks");
        for (FrameworkView framework : view.frameworks()) {
            put(tasks, framework.tasks());
            put(unreachable, framework.unreachable());
            put(completed, framework.completed());
        }
        view.ended().forEach(framework -> put(completed, framework.completed()));
    }

    private static void put(ArrayNode array, Collection<Task> tasks) {
        tasks.forEach(task -> array.add(task(task)));
    }

    static ObjectNode task(Task task) {
        return OperatorJson.task(task.frameworkId(), task.info(), task.state(), task.lastSentState(), task.statuses());
    }

    static void executors(MasterView view, ObjectNode member) {
        for (FrameworkView framework : view.frameworks()) {
            for (Task task : framework.executors()) {
                ObjectNode entry = member.withArrayProperty("executors").addObject();
                entry.set("executor_info", OperatorJson.executor(framework.id(), task.info()));
                entry.putObject("agent_id").put("value", task.agentId().value());
            }
        }
    }

    void roles(MasterView view, ObjectNode member) {
        ArrayNode roles = member.putArray("roles");
        for (RoleSummary role : RoleSummary.all(view)) {
            ObjectNode entry = roles.addObject().put("name", role.name()).put("weight", role.weight());
            ArrayNode frameworks = entry.putArray("frameworks");
            role.frameworks().forEach(id -> frameworks.addObject().put("value", id.value()));
            entry.set("resources", MesosJson.resources(role.allocated().plus(role.offered())));
        }
    }

    static void metrics(MasterView view, ObjectNode member) {
        ArrayNode metrics = member.putArray("metrics");
        MetricsSnapshot.of(view)
                .forEach((name, value) -> metrics.addObject().put("name", name).put("value", value));
    }

    void master(MasterView view, ObjectNode member) {
        member.set("master_info", MasterInfoJson.of(endpoint, view.masterId()));
        member.put("start_time", LegacyState.seconds(view.startedAt()));
        member.put("elected_time", LegacyState.seconds(view.startedAt()));
    }

    static ObjectNode agent(AgentView agent) {
        ObjectNode entry = Json.object();
        entry.set("agent_info", MesosJson.agent(agent.info()));
        entry.put("active", agent.active()).put("version", agent.info().release());
        entry.put("pid", LegacyState.pid(agent));
        entry.set("registered_time", OperatorJson.time(agent.registeredAt()));
        if (agent.reregisteredAt() != null) {
            entry.set("reregistered_time", OperatorJson.time(agent.reregisteredAt()));
        }
        // Clients that know nothing of lending would count CPUs twice, so they only see it where it is used.
        Resources lent = Revocable.isIn(agent.used().plus(agent.offered())) ? agent.lendable() : Resources.EMPTY;
        entry.set(
                "total_resources", MesosJson.resources(agent.info().resources().plus(lent)));
        entry.set("allocated_resources", MesosJson.resources(agent.used()));
        entry.set("offered_resources", MesosJson.resources(agent.offered()));
        entry.putArray("capabilities");
        AgentCalls.put(agent.deactivation(), entry);
        return entry;
    }
}
