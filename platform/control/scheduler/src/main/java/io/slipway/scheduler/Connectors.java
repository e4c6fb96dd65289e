package io.slipway.scheduler;

import io.slipway.marathonapi.JobRunner;
import io.slipway.placement.VolumeGuests;
import io.slipway.scheduler.analysis.Probes;
import io.slipway.scheduler.inplace.ImagePuller;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** How the scheduler reaches the components that its master starts after it. Thread-safe. */
final class Connectors {
    volatile Probes probes = Probes.NONE;
    volatile ImagePuller puller = ImagePuller.NONE;
    volatile @Nullable JobRunner jobs;

    volatile Optional<VolumeGuests> guests = Optional.empty();
}
