package io.slipway.node.master;

import io.slipway.admission.Admission;
import io.slipway.admission.Census;
import io.slipway.master.Master;
import io.slipway.master.http.AgentTerms;
import io.slipway.master.view.Roster;
import io.slipway.mesosapi.AgentId;
import io.slipway.replication.NotLeadingException;
import io.slipway.resources.Attributes;
import io.slipway.scheduler.Scheduler;
import io.slipway.scheduler.instance.VolumeLocation;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the admission of agents what the master and the scheduler know of nodes and their volumes. */
record MasterCensus(Foundation base, Master master, Scheduler scheduler) implements Census.Source {
    /** The terms of the machines that joined with reusable tokens, for the master. */
    static AgentTerms.Source terms(Admission admission) {
        return hostname -> admission
                .terms(hostname)
                .thenApply(found -> found.map(terms -> new AgentTerms(parse(terms.attributes()), terms.isPublic())));
    }

    private static Attributes parse(Map<String, String> attributes) {
        return Attributes.parse(attributes.entrySet().stream()
                .map(one -> one.getKey() + ":" + one.getValue())
                .collect(Collectors.joining(";")));
    }

    @Override
    public void checkAttribute(String name, String value) {
        Attributes _ = parse(Map.of(name, value));
    }

    @Override
    public CompletableFuture<Census> take() {
        return master.roster().thenApplyAsync(this::census);
    }

    private Census census(Roster roster) {
        if (!scheduler.api().isLeading()) {
            throw new NotLeadingException("the scheduler has not taken over yet");
        }
        List<VolumeLocation> volumes = scheduler.snapshot().volumes();
        Set<AgentId> holders = volumes.stream().map(VolumeLocation::agentId).collect(Collectors.toSet());
        Set<AgentId> known = roster.agents().stream().map(Roster.Entry::id).collect(Collectors.toSet());
        return new Census(
                Stream.concat(
                                Stream.of(base.config().master().hostname()),
                                base.raft().members().stream()
                                        .map(one -> one.member().host()))
                        .collect(Collectors.toSet()),
                roster.agents().stream()
                        .collect(Collectors.groupingBy(
                                agent -> agent.info().hostname(),
                                Collectors.mapping(agent -> agent(agent, holders), Collectors.toList()))),
                volumes.stream()
                        .filter(volume -> !known.contains(volume.agentId()))
                        .map(VolumeLocation::hostname)
                        .collect(Collectors.toSet()),
                roster.heldBack());
    }

    private static Census.Agent agent(Roster.Entry agent, Set<AgentId> holders) {
        return new Census.Agent(
                agent.id().value(),
                presence(agent),
                agent.info().release(),
                agent.hasVolumes() || holders.contains(agent.id()));
    }

    private static Census.Presence presence(Roster.Entry agent) {
        if (agent.answers()) {
            return Census.Presence.ANSWERS;
        }
        if (agent.drained()) {
            return Census.Presence.SWITCHED_OFF;
        }
        return agent.unreachable() ? Census.Presence.UNREACHABLE : Census.Presence.SILENT;
    }

    @Override
    public CompletableFuture<Boolean> remove(String agentId) {
        return master.forget(new AgentId(agentId));
    }
}
