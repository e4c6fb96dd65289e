package io.slipway.scheduler.group;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.LabelWarnings;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodLabels;
import io.slipway.runtime.codes.Warning;
import io.slipway.runtime.codes.WarningCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Warnings about apps that are valid, but probably not what the user meant. */
public final class Remarks {
    private Remarks() {}

    /**
     * Returns a warning for each missing dependency, unreadable label, and service port or VIP that is taken.
     *
     * @param most the maximum number of warnings
     */
    public static List<Warning> on(Collection<PathId> apps, TreeIndex index, int most) {
        List<Warning> all = new ArrayList<>(Warning.all(WarningCode.OTHER, TakenVips.warnings(apps, index.root())));
        for (PathId id : new TreeSet<>(apps)) {
            if (all.size() >= most) {
                break;
            }
            index.dependencies()
                    .missing(id)
                    .forEach(dependency -> all.add(new Warning(
                            WarningCode.DEPENDENCY_MISSING,
                            id + " depends on " + dependency + ", which does not exist; the dependency is ignored",
                            id.toString(),
                            dependency.toString())));
            List<String> remarks = new ArrayList<>();
            Optional<AppDefinition> app =
                    id.isRoot() ? Optional.empty() : index.root().app(id);
            if (!id.isRoot()) {
                index.root().runSpec(id).map(LabelWarnings::of).ifPresent(remarks::addAll);
            }
            index.root().pod(id).map(PodLabels::warnings).ifPresent(remarks::addAll);
            app.map(VolumeRemarks::on).ifPresent(remarks::addAll);
            app.ifPresent(present -> ports(present, index, most, remarks));
            remarks.forEach(remark -> all.add(new Warning(WarningCode.OTHER, remark, id.toString(), "")));
        }
        return List.copyOf(all.subList(0, Math.min(most, all.size())));
    }

    private static void ports(AppDefinition app, TreeIndex index, int most, List<String> remarks) {
        for (int port : new TreeSet<>(app.servicePorts())) {
            for (PathId other : index.ports().apps(port)) {
                if (remarks.size() >= most) {
                    return;
                }
                if (!other.equals(app.id())) {
                    remarks.add("service port " + port + " of " + app.id() + " is also used by " + other);
                }
            }
        }
    }
}
