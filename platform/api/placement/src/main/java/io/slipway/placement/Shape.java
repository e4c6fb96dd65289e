package io.slipway.placement;

import io.slipway.marathonapi.Constraint;
import io.slipway.marathonapi.Volume;
import io.slipway.resources.Resources;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Everything that determines whether an offer can fit, apart from the app's other instances. Apps with the same shape
 * share results: offers only shrink while a plan is made, so one that does not fit never will.
 *
 * @param scalars cpus, mem, disk and gpus
 * @param ports the required host ports, 0 for any, null for none
 * @param roles the offers it uses, and which resources of them
 * @param alone the constraints that depend on the node only
 * @param jdkLabel the required Java versions
 * @param image its container image
 * @param volumes its persistent volumes
 */
record Shape(
        Resources scalars,
        List<@Nullable Integer> ports,
        AcceptedRoles roles,
        List<Constraint> alone,
        @Nullable String jdkLabel,
        @Nullable String image,
        List<Volume.Persistent> volumes) {

    static Shape of(Requirements requirements) {
        List<@Nullable Integer> ports = new ArrayList<>();
        requirements.ports().forEach(port -> ports.add(port.hostPort()));
        return new Shape(
                requirements.scalars(),
                ports,
                requirements.roles(),
                requirements.constraints().stream()
                        .filter(Constraints::looksAtNodeAlone)
                        .toList(),
                requirements.jdkLabel(),
                requirements.image(),
                requirements.volumes());
    }
}
