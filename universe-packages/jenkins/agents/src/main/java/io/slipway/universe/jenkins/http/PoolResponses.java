package io.slipway.universe.jenkins.http;

import io.slipway.client.AgentPool;
import io.slipway.universe.jenkins.pool.PoolStatus;
import io.slipway.universe.jenkins.pool.Template;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Describes a pool for its API. */
final class PoolResponses {
    private PoolResponses() {}

    static AgentPool.Status status(PoolAccess.Snapshot snapshot) {
        PoolStatus status = snapshot.status();
        Map<String, AgentPool.Waits> waits = new LinkedHashMap<>();
        status.waits()
                .forEach((label, one) -> waits.put(label, new AgentPool.Waits(one.count(), one.p50(), one.p95())));
        return new AgentPool.Status(
                status.controllers().stream()
                        .map(one -> new AgentPool.Controller(
                                one.name(),
                                Optional.ofNullable(snapshot.addresses().get(one.name())),
                                one.problem() == null,
                                Optional.ofNullable(one.problem()),
                                one.queue().stream().map(PoolResponses::queued).toList(),
                                one.contacted()))
                        .toList(),
                status.templates().stream()
                        .map(one -> new AgentPool.TemplateStatus(
                                template(one.template()), one.running(), Optional.ofNullable(one.problem())))
                        .toList(),
                status.agents().stream().map(PoolResponses::agent).toList(),
                waits,
                status.broken().stream()
                        .map(one -> new AgentPool.BrokenAgent(
                                one.agent(), one.template(), one.when(), one.why(), one.builds()))
                        .toList(),
                new TreeMap<>(status.jobs())
                        .entrySet().stream()
                                .map(job -> new AgentPool.JobUsage(
                                        job.getKey(),
                                        job.getValue().builds(),
                                        Math.round(job.getValue().cpuSeconds() * 10) / 10.0))
                                .toList());
    }

    private static AgentPool.QueuedBuild queued(PoolStatus.Waiting build) {
        return new AgentPool.QueuedBuild(
                build.item().id(),
                build.item().job(),
                Optional.ofNullable(build.label()),
                build.item().since(),
                Optional.ofNullable(build.item().why()),
                build.item().needsNode(),
                Optional.ofNullable(build.servedBy()),
                Optional.ofNullable(build.reason()),
                Optional.ofNullable(build.waitsFor()).map(why -> why.code().text()));
    }

    static AgentPool.Template template(Template one) {
        return new AgentPool.Template(
                one.name(),
                List.copyOf(one.labels()),
                one.size().cpus(),
                one.size().memMb(),
                one.size().diskMb(),
                one.minimum(),
                one.maximum(),
                one.idle().toSeconds() / 60.0,
                one.oneShot(),
                one.executors(),
                Optional.ofNullable(one.sharing().priority()),
                one.sharing().revocable(),
                one.weight());
    }

    private static AgentPool.Agent agent(PoolStatus.AgentStatus one) {
        return new AgentPool.Agent(
                one.name(),
                one.controller(),
                one.template(),
                one.state().name().toLowerCase(Locale.ROOT),
                one.since(),
                Optional.ofNullable(one.agentId()).map(any -> one.task()),
                Optional.ofNullable(one.host()),
                Optional.ofNullable(one.problem()),
                Optional.ofNullable(one.build()));
    }
}
