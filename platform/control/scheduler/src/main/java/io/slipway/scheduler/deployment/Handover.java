package io.slipway.scheduler.deployment;

import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.catalogue.Label;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.mesosapi.AgentId;
import io.slipway.placement.Constraints;
import io.slipway.placement.Node;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The rules of the label {@code SLIPWAY_HANDS_OVER}: a new instance starts on the node of an old one, which stops
 * when the new one serves. Pure.
 *
 * @param history the earlier definitions of the app
 */
public record Handover(RunSpec app, List<RunSpec> history) {
    private static final Label LABEL = Labels.named("SLIPWAY_HANDS_OVER");

    /** Empty for an app without the label, and for one whose instances must never run twice. */
    public static Optional<Handover> of(RunSpec app, List<RunSpec> history) {
        return LABEL.isOn(app.labels()) && !app.isResident() && !app.isSingleInstance()
                ? Optional.of(new Handover(app, history))
                : Optional.empty();
    }

    /** The running instances of earlier versions beside which a new one is to start. */
    public List<Instance> awaiting(List<Instance> all) {
        Map<AgentId, Long> perAgent = all.stream()
                .filter(one -> one.run() != null)
                .collect(Collectors.groupingBy(one -> one.placed().agentId(), Collectors.counting()));
        return all.stream()
                .filter(one -> one.condition() == Condition.RUNNING && !one.isToBeKilled() && !one.isMoving())
                .filter(one -> !isCurrent(one) && keepsNode(one))
                .filter(one -> perAgent.getOrDefault(one.placed().agentId(), 0L) == 1)
                .toList();
    }

    private boolean keepsNode(Instance old) {
        Node node = KillOrder.nodes(List.of(old)).get(0);
        return Objects.equals(
                        old.definitionIn(history).orElse(app).acceptedResourceRoles(), app.acceptedResourceRoles())
                && !Constraints.breaksAlone(app.constraints(), node);
    }

    /** The instances on whose nodes one of these new ones serves. */
    public static Set<InstanceId> relieved(List<Instance> all, Set<InstanceId> serving) {
        List<Instance> placed = all.stream().filter(one -> one.run() != null).toList();
        Set<AgentId> served = placed.stream()
                .filter(one -> serving.contains(one.id()))
                .map(one -> one.placed().agentId())
                .collect(Collectors.toSet());
        return placed.stream()
                .filter(one -> served.contains(one.placed().agentId()))
                .map(Instance::id)
                .collect(Collectors.toSet());
    }

    private boolean isCurrent(Instance instance) {
        return instance.configVersion().equals(app.versionInfo().lastConfigChangeAt());
    }
}
