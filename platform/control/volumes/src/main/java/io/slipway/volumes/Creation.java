package io.slipway.volumes;

import io.slipway.client.Volumes;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.NamedVolume;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.agent.VolumeCalls;
import io.slipway.placement.Node;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.instance.VolumeNames;
import io.slipway.scheduler.operations.VolumeOperations;
import io.slipway.scheduler.volume.NodeChoice;
import io.slipway.volumes.Effect.Agent;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state machine that creates a named volume: empty, from an upload, or from the volume of an engine. The name is
 * recorded last, so no task can get the volume before its content is complete.
 */
final class Creation extends TransferCore {
    private final Volumes.Order order;
    private final PathId group;
    private final String framework;
    private final List<VolumeLocation> existing;
    private final String unique;

    /** @param unique a random part for its id */
    Creation(Volumes.Order order, PathId group, String framework, List<VolumeLocation> existing, String unique) {
        this.order = order;
        this.group = group;
        this.framework = framework;
        this.existing = existing;
        this.unique = unique;
    }

    @Override
    void begin() {
        String engine = order.engine();
        decide("requireFree", this::requireFree, free -> {
            if (engine == null) {
                place(Optional.empty());
            } else {
                ask(new Effect.FindInEngines(engine), found -> place(Optional.of(source(engine, found))));
            }
        });
    }

    private boolean requireFree(VolumeOperations all) {
        all.naming().requireFree(order.volume(), "");
        return true;
    }

    private void place(Optional<Volumes.EngineVolume> source) {
        ask(new Effect.ReadFleet(), fleet -> {
            // Tasks may have it already; and a copy out of a virtual machine would lose the owners of its files.
            Optional<Volumes.EngineVolume> kept =
                    source.filter(one -> one.volume().isPresent()
                            || node(fleet, one.agentId()).attributes().values().containsKey("container-vm"));
            if (kept.isPresent()) {
                name(node(fleet, kept.get().agentId()), kept.get().name());
            } else {
                Node node = node(fleet, order.to());
                var _ = NodeChoice.admitted(fleet, group, List.of(node));
                fill(new Agent(node.agentId().value(), node.hostname()), source, () -> name(node, null));
            }
        });
    }

    private void fill(Agent agent, Optional<Volumes.EngineVolume> source, Runnable then) {
        String id = VolumeNames.id(group, NamedVolume.shortName(order.volume()), VolumeLocation.NO_INSTANCE, unique);
        if (source.isEmpty() && !Boolean.TRUE.equals(order.archive())) {
            ask(new Effect.Change(agent, "create", new VolumeCalls.Delete(framework, id)), created -> then.run());
            return;
        }
        open(agent, "write", new VolumeCalls.Write(framework, id, null, true, source.isPresent(), "0"), writing -> {
            if (source.isEmpty()) {
                emit(new Effect.Share(writing));
                complete(writing, then);
                return;
            }
            String name = source.get().name();
            open(
                    new Agent(source.get().agentId(), source.get().host()),
                    "export",
                    new VolumeCalls.EngineName(name),
                    reading -> copy(name, reading, writing, () -> complete(writing, then)));
        });
    }

    /** The search at the end tells the agent where the data of a volume in its engine is. */
    private void name(Node node, @Nullable String engine) {
        decide(
                "create",
                all -> all.naming().create(order.volume(), node, engine, unique),
                created -> ask(new Effect.Find(group, null), found -> {
                    emit(new Effect.Event(
                            "volume-created", List.of("app", group.toString(), "volume", order.volume())));
                    emit(new Effect.End(true, ""));
                }));
    }

    @Override
    void abort(String reason) {
        emit(new Effect.End(false, reason));
    }

    private Volumes.EngineVolume source(String engine, Volumes.EngineVolumes found) {
        String to = order.to();
        List<Volumes.EngineVolume> all = found.volumes().stream()
                .filter(one ->
                        found.volumes().size() == 1 || to == null || to.equals(one.host()) || to.equals(one.agentId()))
                .toList();
        if (all.size() != 1) {
            throw new ApiError(
                    409,
                    all.isEmpty()
                            ? Stream.concat(
                                            Stream.of("no engine has a local volume '" + engine + "'"),
                                            found.warnings().stream())
                                    .collect(Collectors.joining("; "))
                            : "the engines of "
                                    + all.stream()
                                            .map(Volumes.EngineVolume::host)
                                            .collect(Collectors.joining(", "))
                                    + " each have a volume " + engine + "; choose one with --node");
        }
        if (all.get(0).volume().isEmpty() && !all.get(0).containers().isEmpty()) {
            throw new ApiError(
                    409,
                    "the container " + all.get(0).containers().get(0) + " uses " + engine
                            + "; stop it first, for example with 'docker compose down'");
        }
        return all.get(0);
    }

    /** Its users are not known yet. They may mount other volumes of the group too, and most have images. */
    private Node node(Fleet fleet, @Nullable String wanted) {
        String team = group.segments().stream().findFirst().orElse("");
        Set<AgentId> ofGroup = existing.stream()
                .filter(one -> one.names().stream().map(NamedVolume::groupOf).anyMatch(group::equals))
                .map(VolumeLocation::agentId)
                .collect(Collectors.toSet());
        return fleet.agents().stream()
                .filter(one ->
                        wanted == null ? one.open() : wanted.equals(one.id().value()) || wanted.equals(one.hostname()))
                .max(Comparator.comparing((Fleet.Member one) -> fleet.pools().admits(team, one.attributes()))
                        .thenComparing(one -> ofGroup.contains(one.id()))
                        .thenComparing(
                                one -> one.total().filter(Resource::isOpen).milli(Resources.MEM) > 0)
                        .thenComparing(EngineSearch::hasEngine)
                        .thenComparingLong(one -> fleet.room()
                                .agents()
                                .getOrDefault(one.id(), Resources.EMPTY)
                                .milli(Resources.MEM)))
                .map(Node::of)
                .orElseThrow(() -> new ApiError(
                        409,
                        wanted == null
                                ? "no node takes tasks"
                                : "no connected node has the id or host '" + wanted
                                        + "'; 'slipway node list' lists them"));
    }
}
