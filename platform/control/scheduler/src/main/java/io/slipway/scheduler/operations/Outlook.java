package io.slipway.scheduler.operations;

import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.placement.DataAccess;
import io.slipway.placement.Strategy;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * What a forecast needs of the scheduler. Immutable.
 *
 * @param root the apps and groups after a change that is not made, with the versions that they would get
 * @param volumes of each app, without those to be destroyed
 * @param defaultRoles the resource roles accepted by apps that list none
 * @param records all volumes, also named ones and host paths
 */
public record Outlook(
        Group root,
        Map<PathId, List<Instance>> instances,
        Map<PathId, List<VolumeLocation>> volumes,
        Set<String> defaultRoles,
        Strategy strategy,
        @Nullable FrameworkId framework,
        List<VolumeLocation> records) {
    /** @throws io.slipway.marathonapi.ApiError if the changed tree is not valid */
    public static Outlook of(
            SchedulerCore core, UnaryOperator<Group> change, Set<String> defaultRoles, Strategy strategy) {
        Proposal proposal = Proposal.complete(
                core.trees().index(),
                change.apply(core.root()),
                core.root().version().plusMillis(1));
        Map<PathId, List<VolumeLocation>> volumes = StreamSupport.stream(
                        core.volumes().spliterator(), false)
                .filter(volume -> !volume.doomed() && volume.index() != VolumeLocation.NO_INSTANCE)
                .collect(Collectors.groupingBy(VolumeLocation::app));
        return new Outlook(
                proposal.root(),
                core.instances().byApp(),
                volumes,
                defaultRoles,
                strategy,
                core.frameworkId(),
                core.volumeTable().kept());
    }

    /** The nodes to which named volumes or host paths bind a definition. */
    public DataAccess access(RunSpec spec) {
        DataUse use = DataUse.of(spec);
        List<AgentId> nodes = records.stream()
                .filter(one -> one.isHostPath()
                        ? one.app().equals(spec.id()) && !use.leftBehind().isEmpty()
                        : one.names().stream().anyMatch(use.named()::containsKey))
                .map(VolumeLocation::agentId)
                .toList();
        return use.named().isEmpty() && nodes.size() < spec.instances()
                ? DataAccess.FREE
                : new DataAccess("", nodes, Map.of());
    }
}
