package io.slipway.scheduler;

import io.slipway.marathonapi.JobRunner;
import io.slipway.marathonapi.PathId;
import io.slipway.placement.VolumeGuests;
import io.slipway.scheduler.analysis.Probes;
import io.slipway.scheduler.deployment.DisruptionBudget;
import io.slipway.scheduler.inplace.ImagePuller;
import io.slipway.scheduler.tags.TagResolver;
import io.slipway.scheduler.warmup.PortProber;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** How the scheduler reaches the components that its master starts after it. Thread-safe. */
final class Connectors {
    volatile Predicate<String> hasSecret = path -> true;
    volatile Probes probes = Probes.NONE;
    volatile ImagePuller puller = ImagePuller.NONE;
    volatile PortProber ports = PortProber.NONE;
    volatile @Nullable TagResolver tags;
    volatile @Nullable JobRunner jobs;

    volatile Optional<VolumeGuests> guests = Optional.empty();

    volatile ToIntFunction<PathId> protectedPercent = app -> 100;
    volatile BooleanSupplier founding = () -> false;

    DisruptionBudget budget(PathId app) {
        return new DisruptionBudget(protectedPercent.applyAsInt(app));
    }
}
