package io.slipway.scheduler.inplace;

import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.AgentId;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.ArrayList;
import java.util.List;

/**
 * The places for the next instances of an app that writes to host paths. Each instance that has written on a node
 * leaves a seat there, and only instances beyond these may go elsewhere. Not thread-safe.
 */
public final class HostSeats {
    private final List<VolumeLocation> vacant;
    private int elsewhere;

    /** Instances of other versions take no seat, because this one replaces them. */
    public HostSeats(SchedulerCore core, RunSpec app) {
        this.vacant = new ArrayList<>(
                DataUse.of(app).leftBehind().isEmpty()
                        ? List.of()
                        : core.volumeTable().hostPaths(app.id()));
        this.elsewhere = app.instances() - vacant.size();
        for (Instance one : vacant.isEmpty() ? List.<Instance>of() : core.instances(app.id())) {
            if (one.run() != null
                    && one.counts()
                    && one.configVersion().equals(app.versionInfo().lastConfigChangeAt())) {
                take(one.placed().agentId());
            }
        }
    }

    /** The seats of which the next instance has to take one; empty if it may go anywhere. */
    public List<VolumeLocation> required() {
        return elsewhere > 0 ? List.of() : vacant();
    }

    /** The seats that no instance has. */
    public List<VolumeLocation> vacant() {
        return List.copyOf(vacant);
    }

    /** Gives an instance a place on this agent. Returns false if it has none there. */
    public boolean take(AgentId agent) {
        return vacant.isEmpty()
                || vacant.stream()
                        .filter(seat -> seat.agentId().equals(agent))
                        .findFirst()
                        .map(vacant::remove)
                        .orElseGet(() -> elsewhere-- > 0);
    }
}
