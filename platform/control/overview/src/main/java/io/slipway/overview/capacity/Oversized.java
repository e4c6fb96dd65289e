package io.slipway.overview.capacity;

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

/**
 * An app or pod that could do with half of its CPUs or memory.
 *
 * @param observedSeconds for how long its oldest instance has been measured
 */
record Oversized(String id, int instances, Size cpus, Size mem, long observedSeconds) {
    private static final double MARGIN = 1.25;
    private static final double CPU_STEP = 0.05;
    private static final double MEM_STEP = 32;

    /**
     * Of one instance.
     *
     * @param peak the highest of all instances
     * @param suggested the same as {@code booked} unless that is at least twice as much as it needs
     */
    record Size(double booked, double peak, double suggested) {
        static Size of(double booked, double peak, double step) {
            double needed = Load.rounded(Math.max(1, Math.ceil(peak * MARGIN / step)) * step);
            return new Size(booked, Load.rounded(peak), 2 * needed <= booked ? needed : booked);
        }

        double spare() {
            return booked - suggested;
        }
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
                        Size.of(booked.amount(Resources.CPUS), cpus, CPU_STEP),
                        Size.of(booked.amount(Resources.MEM), mem, MEM_STEP),
                        seconds))
                .filter(app -> app.cpus.spare() > 0 || app.mem.spare() > 0);
    }

    /** The larger of the shares of the cluster that the suggestion would free. */
    double gain(Load cluster) {
        return instances
                * Math.max(
                        cpus.spare() / cluster.cpus().total(),
                        mem.spare() / cluster.mem().total());
    }
}
