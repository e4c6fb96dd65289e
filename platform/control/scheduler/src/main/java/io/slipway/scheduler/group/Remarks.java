package io.slipway.scheduler.group;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.LabelWarnings;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodLabels;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.VipLabel;
import io.slipway.runtime.codes.Warning;
import io.slipway.runtime.codes.WarningCode;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Warnings about apps that are valid, but probably not what the user meant. */
public final class Remarks {
    /** An app needs no warning for each further user of its service port. */
    private static final int PER_PORT_MAX = 20;

    private Remarks() {}

    /**
     * Returns a warning for each missing dependency, unreadable label, and service port or VIP that is taken.
     *
     * @param before the tree without the change, in which an app may have had a port or VIP already
     */
    public static List<Warning> on(Collection<PathId> apps, Group before, TreeIndex index) {
        return Stream.concat(
                        TakenVips.warnings(apps, before, index.root()).stream(),
                        new TreeSet<>(apps).stream().flatMap(id -> on(id, before, index)))
                .toList();
    }

    private static Stream<Warning> on(PathId id, Group before, TreeIndex index) {
        Stream<Warning> dependencies = index.dependencies().missing(id).stream()
                .map(dependency -> new Warning(
                        WarningCode.DEPENDENCY_MISSING,
                        id + " depends on " + dependency
                                + ", which does not exist; deploy that first, or correct the id",
                        id.toString(),
                        dependency.toString(),
                        "/dependencies"));
        if (id.isRoot()) {
            return dependencies;
        }
        Group root = index.root();
        return Stream.of(
                        dependencies,
                        root.runSpec(id).stream().flatMap(spec -> LabelWarnings.of(spec).stream()),
                        root.pod(id).stream().flatMap(pod -> PodLabels.warnings(pod).stream()),
                        root.app(id).stream().flatMap(app -> VolumeRemarks.on(app).stream()),
                        root.app(id).stream().flatMap(app -> ports(app, before, index)))
                .flatMap(warnings -> warnings);
    }

    /** A service port only does harm where a load balancer listens at it for both. */
    private static Stream<Warning> ports(AppDefinition app, Group before, TreeIndex index) {
        List<Integer> had = before.app(app.id())
                .filter(RunSpec::isBalanced)
                .map(AppDefinition::servicePorts)
                .orElse(List.of());
        return new TreeSet<>(app.servicePorts())
                .stream()
                        .flatMap(port -> index.ports().apps(port).stream()
                                .filter(other -> !other.equals(app.id()))
                                .limit(PER_PORT_MAX)
                                .map(other -> portTaken(
                                        app, port, index.root().runSpec(other).orElseThrow(), !had.contains(port))));
    }

    private static Warning portTaken(AppDefinition app, int port, RunSpec other, boolean isNew) {
        String text = "service port " + port + " of " + app.id() + " is also used by " + other.id();
        boolean rivals = app.isBalanced()
                && other.isBalanced()
                && !VipLabel.owner(app.id(), app.labels()).equals(VipLabel.owner(other.id(), other.labels()));
        return isNew && rivals
                ? Warning.taken(
                        app.id(),
                        app.portDefinitions().isEmpty() ? "/container/portMappings" : "/portDefinitions",
                        text + "; choose another, or 0 for a free one")
                : Warning.taken(app.id(), "", text);
    }

    /** Returns a warning for each secret of an app, pod or job that does not exist. */
    public static Stream<Warning> onSecrets(RunSpec spec, Predicate<String> exists) {
        return spec.secrets().entrySet().stream()
                .filter(secret -> !exists.test(secret.getValue()))
                .map(secret -> Warning.secretMissing(spec.id(), secret.getValue())
                        .harmfulAt("/secrets/" + secret.getKey() + "/source"));
    }
}
