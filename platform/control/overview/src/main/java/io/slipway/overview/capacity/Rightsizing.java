package io.slipway.overview.capacity;

import io.slipway.client.Capacity.Load;
import io.slipway.client.Capacity.Oversized;
import io.slipway.client.Capacity.Size;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.agent.TaskUsage;
import io.slipway.resources.Resources;
import io.slipway.scheduler.instance.Instance;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Finds the apps and pods that could do with half of their CPUs or memory. */
final class Rightsizing {
    private static final double MARGIN = 1.25;
    private static final double CPU_STEP = 0.05;
    private static final double MEM_STEP = 32;

    private Rightsizing() {}

    private static Size size(double booked, double peak, double step) {
        double needed = Loads.rounded(Math.max(1, Math.ceil(peak * MARGIN / step)) * step);
        return new Size(booked, Loads.rounded(peak), 2 * needed <= booked ? needed : booked);
    }

    /** Only instances of the present version count. Borrowers book nothing. */
    static Optional<Oversized> of(
            RunSpec spec, List<Instance> instances, Function<TaskId, Optional<TaskUsage>> measured, Duration least) {
        double cpus = 0;
        double mem = 0;
        long seconds = -1;
        List<Instance> current = instances.stream()
                .filter(instance -> instance.isActive() && !instance.isPaused() && Forecast.isCurrent(spec, instance))
                .toList();
        for (Instance instance : current) {
            List<TaskUsage> tasks = instance.taskIds().stream()
                    .flatMap(task -> measured.apply(task).stream())
                    .toList();
            if (tasks.size() == instance.taskIds().size()) {
                cpus = Math.max(
                        cpus, tasks.stream().mapToDouble(TaskUsage::cpusPeak).sum());
                mem = Math.max(
                        mem, tasks.stream().mapToDouble(TaskUsage::memPeak).sum());
                seconds = Math.max(
                        seconds,
                        tasks.stream()
                                .mapToLong(task -> task.observed().toSeconds())
                                .min()
                                .orElse(-1));
            }
        }
        if (seconds < least.toSeconds() || spec.scheduling().revocable()) {
            return Optional.empty();
        }
        Resources booked = spec instanceof PodDefinition pod
                ? pod.resources().without(pod.executorResources().resources())
                : spec.resources();
        return Optional.of(new Oversized(
                        spec.id().toString(),
                        current.size(),
                        size(booked.amount(Resources.CPUS), cpus, CPU_STEP),
                        size(booked.amount(Resources.MEM), mem, MEM_STEP),
                        seconds))
                .filter(app -> app.cpus().spare() > 0 || app.mem().spare() > 0);
    }

    /** The larger of the shares of the cluster that the suggestion would free. */
    static double gain(Oversized app, Load cluster) {
        return app.instances()
                * Math.max(
                        app.cpus().spare() / cluster.cpus().total(),
                        app.mem().spare() / cluster.mem().total());
    }
}
