package io.slipway.volumes;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.NamedVolume;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Fleet;
import io.slipway.mesosapi.agent.VolumeCalls;
import io.slipway.placement.Node;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.loop.Failures;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.instance.VolumeNames;
import io.slipway.scheduler.volume.NodeChoice;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the {@link Transfer} that creates a named volume. The name is recorded last, so no task can get the
 * volume before its content is complete.
 */
record Creation(VolumeCatalog catalog, String framework, Transfer transfer, ComponentContext context) {
    void run() {
        String name = transfer.order().volume();
        try {
            create(name);
            context.events().log("volume-created", "app", transfer.app().toString(), "volume", name);
            transfer.end(true, "");
        } catch (RuntimeException e) {
            transfer.end(false, String.valueOf(Failures.cause(e).getMessage()));
        }
    }

    private void create(String name) {
        catalog.scheduler()
                .volumes(all -> {
                    all.naming().requireFree(name, "");
                    return name;
                })
                .join();
        Optional<EngineSearch.EngineVolume> source =
                Optional.ofNullable(transfer.order().engine()).map(this::source);
        // Tasks may have it already; and a copy out of a virtual machine would lose the owners of its files.
        Optional<EngineSearch.EngineVolume> kept = source.filter(one -> one.volume() != null
                || node(one.agentId()).attributes().values().containsKey("container-vm"));
        Node node = node(kept.map(EngineSearch.EngineVolume::agentId)
                .orElse(transfer.order().to()));
        if (kept.isEmpty()) {
            var unused = NodeChoice.admitted(catalog.master().fleet().join(), transfer.app(), List.of(node));
        }
        String unique = context.ids().hex(4);
        String id = VolumeNames.id(transfer.app(), NamedVolume.shortName(name), VolumeLocation.NO_INSTANCE, unique);
        AgentVolumes agent = catalog.agent(node.agentId().value(), node.hostname());
        if (source.isPresent()
                ? kept.isEmpty()
                : Boolean.TRUE.equals(transfer.order().archive())) {
            Copying copying = new Copying(transfer);
            try (AgentVolumes.Session writing =
                    agent.open("write", new VolumeCalls.Write(framework, id, null, true, source.isPresent(), "0"))) {
                source.ifPresentOrElse(
                        one -> copying.copy(
                                one.name(),
                                catalog.agent(one.agentId(), one.host())
                                        .open("export", new VolumeCalls.EngineName(one.name())),
                                writing),
                        () -> transfer.open(writing));
                copying.awaitUnpacked(writing);
                copying.install(writing);
            }
        } else if (source.isEmpty()) {
            agent.call("create", new VolumeCalls.Delete(framework, id), VolumeCalls.Delete.class)
                    .join();
        }
        catalog.scheduler()
                .volumes(all -> all.naming()
                        .create(
                                name,
                                node,
                                kept.map(EngineSearch.EngineVolume::name).orElse(null),
                                unique))
                .join();
        catalog.of(transfer.app()).join(); // which tells the agent where the data of a volume in its engine is
    }

    private EngineSearch.EngineVolume source(String engine) {
        String to = transfer.order().to();
        EngineSearch.EngineVolumes found =
                new EngineSearch(catalog).find(engine).join();
        List<EngineSearch.EngineVolume> all = found.volumes().stream()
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
                                            .map(EngineSearch.EngineVolume::host)
                                            .collect(Collectors.joining(", "))
                                    + " each have a volume " + engine + "; choose one with --node");
        }
        if (all.get(0).volume() == null && !all.get(0).containers().isEmpty()) {
            throw new ApiError(
                    409,
                    "the container " + all.get(0).containers().get(0) + " uses " + engine
                            + "; stop it first, for example with 'docker compose down'");
        }
        return all.get(0);
    }

    /** Its users are not known yet. They may mount other volumes of the group too, and most have images. */
    private Node node(@Nullable String wanted) {
        Fleet fleet = catalog.master().fleet().join();
        String team = transfer.app().segments().stream().findFirst().orElse("");
        Set<AgentId> ofGroup = catalog.scheduler().snapshot().volumes().stream()
                .filter(one -> one.names().stream().map(NamedVolume::groupOf).anyMatch(transfer.app()::equals))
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
