package io.slipway.scheduler.inplace;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.Fetch;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.PortRequest;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ServiceLabels;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.marathonapi.Volume;
import io.slipway.mesosapi.Headroom;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.placement.Constraints;
import io.slipway.placement.Growth;
import io.slipway.placement.Requirements;
import io.slipway.resources.Resources;
import io.slipway.scheduler.health.Serving;
import io.slipway.scheduler.instance.Claims;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.instance.Run;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An instance with persistent volumes has to stop before its next version starts, on the same agent. This class keeps
 * it from stopping for a version that cannot start there. On the owner's loop.
 */
public final class InPlaceChanges {

    private final SchedulerCore core;
    private final SchedulerGateway master;
    private final Set<String> defaultRoles;
    private final ImagePulls images;
    private final DataGate data;

    /** @param defaultRoles the resource roles accepted by apps that list none */
    public InPlaceChanges(
            SchedulerCore core, SchedulerGateway master, Set<String> defaultRoles, ImagePulls images, DataGate data) {
        this.data = data;
        this.images = images;
        this.core = core;
        this.master = master;
        this.defaultRoles = defaultRoles;
    }

    /** @throws ValidationFailure if a volume would shrink, or an instance would not fit on its agent */
    public void check(GroupChanges changes) {
        Map<PathId, RunSpec> resized = new TreeMap<>();
        for (GroupChanges.OfApp change : changes.apps()) {
            RunSpec before = change.before();
            RunSpec after = change.after();
            if (before != null && after != null && !before.constraints().equals(after.constraints())) {
                refuseMisplaced(after);
            }
            if (before != null
                    && after != null
                    && core.isStationary(before)
                    && !needs(before).equals(needs(after))) {
                refuseShrinking(before, after);
                resized.put(change.id(), after);
            }
        }
        if (resized.isEmpty()) {
            return;
        }
        Growth growth = new Growth(master.headroom().orElse(Headroom.NONE));
        for (RunSpec earlier : changing()) { // what they still need is spoken for
            if (!resized.containsKey(earlier.id())) {
                core.instances(earlier.id()).forEach(instance -> shortage(growth, earlier, instance));
            }
        }
        resized.values().forEach(app -> refuseShortage(growth, app));
    }

    /** Services with plans replace their nodes to follow a constraint. */
    private void refuseMisplaced(RunSpec app) {
        if (app.isOnEveryNode() || app.instances() == 0 || ServiceLabels.isUpdatedByPlan(app)) {
            return;
        }
        for (Instance instance : core.instances(app.id()).stream()
                .filter(one -> one.run() != null && one.goal().stays())
                .limit(app.instances())
                .toList()) {
            Run run = instance.placed();
            boolean bound = !data.own(app, instance).isEmpty()
                    || DataUse.of(app).named().keySet().stream()
                            .flatMap(name -> core.volumeTable().named(name).stream())
                            .anyMatch(volume -> volume.agentId().equals(run.agentId()));
            if (bound && Constraints.breaksAlone(app.constraints(), run.seat().node())) {
                throw ValidationFailure.notValid(
                        "/",
                        "The constraints of " + app.id() + " exclude " + run.hostname() + ", which has the data of"
                                + " instance " + instance.index() + ". Nothing was changed; first move that with"
                                + " 'slipway volume move'.");
            }
        }
    }

    private static List<Object> needs(RunSpec app) {
        return List.of(
                app.resources(),
                app.persistentVolumes(),
                app.portRequests().stream().map(PortRequest::hostPort).toList());
    }

    /** A change that is not complete can be taken back. */
    private void refuseShrinking(RunSpec before, RunSpec after) {
        RunSpec settled = core.deploymentOf(before.id())
                .map(deployment -> deployment.before().get(before.id()))
                .orElse(before);
        for (Volume.Persistent volume : after.persistentVolumes()) {
            long least = Stream.of(before, settled)
                    .flatMap(app -> app.persistentVolumes().stream())
                    .filter(other -> other.containerPath().equals(volume.containerPath()))
                    .mapToLong(Volume.Persistent::size)
                    .min()
                    .orElse(0);
            if (volume.size() < least && !core.volumes(after.id()).isEmpty()) {
                throw ValidationFailure.notValid(
                        "/",
                        "Volume '" + volume.containerPath() + "' of " + after.id() + " cannot shrink from " + least
                                + " to " + volume.size()
                                + " MiB, because its data may not fit. Keep the size, or remove"
                                + " the service without wiping it and create it again.");
            }
        }
    }

    private void refuseShortage(Growth growth, RunSpec app) {
        List<Instance> staying = core.instances(app.id()).stream()
                .filter(instance -> instance.goal().stays())
                .limit(app.instances())
                .toList();
        for (Instance instance : staying) {
            Optional<String> shortage = shortage(growth, app, instance);
            if (shortage.isPresent()) {
                throw ValidationFailure.notValid(
                        "/",
                        "Instance " + instance.index() + " of " + app.id() + " would not fit where its data is: "
                                + shortage.get() + ". Nothing was changed; free resources there, or request less.");
            }
        }
    }

    private Optional<String> shortage(Growth growth, RunSpec app, Instance instance) {
        Resources used =
                instance.run() == null ? Resources.EMPTY : instance.placed().resources();
        return Claims.location(app, instance.index(), core.volumes(app.id()))
                .flatMap(data -> growth.add(Requirements.of(app, defaultRoles), data, used));
    }

    /** Whether its only instance has to stop before the next one starts on the same node. */
    private static boolean keepsNodeAlone(RunSpec app) {
        DataUse use = DataUse.of(app);
        return use.writesAlone() && use.bindsToNodes();
    }

    /** Whether such an instance has to run on, because its agent lacks the next image. */
    public boolean awaitsImage(RunSpec app, Instance instance) {
        return keepsNodeAlone(app)
                && app.instances() > 0
                && !instance.isMoving()
                && obstacle(app, instance).isPresent();
    }

    /** The apps and pods that deployments change in place. */
    public List<RunSpec> changing() {
        return core.deployments().stream()
                .flatMap(deployment -> deployment.after().values().stream())
                .filter(app -> core.isStationary(app) || keepsNodeAlone(app))
                .toList();
    }

    /** Whether {@code app} needs other resources than the version that the instance runs. */
    public boolean resizes(RunSpec app, Instance instance) {
        return version(instance).filter(own -> needs(own).equals(needs(app))).isEmpty();
    }

    /** Whether the instance works, and will be restarted for {@code app}. A broken one has nothing to lose. */
    private static boolean isAtStake(RunSpec app, Instance instance) {
        return instance.condition() == Condition.RUNNING
                && !instance.isToBeKilled()
                && !Serving.isUnhealthy(instance)
                && !instance.configVersion().equals(app.versionInfo().lastConfigChangeAt());
    }

    /** Why an instance must not stop for {@code app} yet. Others may have taken resources since the request. */
    public Optional<String> obstacle(RunSpec app, Instance instance) {
        if (!isAtStake(app, instance)) {
            return Optional.empty();
        }
        Run run = instance.placed();
        return master.headroom()
                .filter(any -> core.isStationary(app) && resizes(app, instance))
                .flatMap(headroom -> headroom.agents().containsKey(run.agentId())
                        ? shortage(afterRestarted(headroom, app), app, instance)
                        : Optional.of("agent " + run.hostname() + " has not reported its resources yet")
                                // The master only has to watch agents that have claims.
                                .filter(any -> !run.volumes().isEmpty()))
                .or(() -> fetchesNewLogin(app, instance) ? Optional.empty() : images.missing(app, instance))
                .map(why -> "instance " + instance.index() + " keeps running until its new version can start: " + why);
    }

    /** Makes agents fetch the images of these versions for their running instances, and no others. */
    public void fetchImages(List<RunSpec> apps) {
        Map<Instance, RunSpec> next = new LinkedHashMap<>();
        for (RunSpec app : apps) {
            core.instances(app.id()).stream()
                    .filter(instance -> isAtStake(app, instance) && !fetchesNewLogin(app, instance))
                    .forEach(instance -> next.put(instance, app));
        }
        images.keep(next);
    }

    /** A file such as {@code docker.tar.gz} has a login for the registry, which only the next task's sandbox gets. */
    private boolean fetchesNewLogin(RunSpec app, Instance instance) {
        List<Fetch> had = version(instance).map(InPlaceChanges::files).orElse(List.of());
        return files(app).stream()
                .anyMatch(file -> !had.contains(file) && (file.uri() + file.destPath()).contains("docker"));
    }

    private static List<Fetch> files(RunSpec app) {
        return app instanceof PodDefinition pod
                ? pod.containers().stream()
                        .flatMap(container -> container.artifacts().stream())
                        .toList()
                : ((AppDefinition) app).fetch();
    }

    private Optional<RunSpec> version(Instance instance) {
        return instance.definitionIn(core.trees().versions(instance.app()));
    }

    /** The headroom may be from before the launch of the instance that was restarted last. */
    private Growth afterRestarted(Headroom headroom, RunSpec app) {
        Growth growth = new Growth(headroom);
        core.instances(app.id()).stream()
                .filter(other -> !resizes(app, other))
                .forEach(other -> shortage(growth, app, other));
        return growth;
    }

    /** What launches have to respect about data. */
    public DataGate data() {
        return data;
    }

    /** The {@link #obstacle} or the hold of each instance that has one. */
    public Map<InstanceId, String> obstacles() {
        Map<InstanceId, String> all = new HashMap<>();
        for (RunSpec app : changing()) {
            core.instances(app.id()).forEach(one -> obstacle(app, one).ifPresent(why -> all.put(one.id(), why)));
        }
        all.putAll(data.obstacles());
        return all;
    }
}
