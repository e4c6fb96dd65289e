package io.slipway.scheduler.launch;

import io.slipway.marathonapi.AppCheck;
import io.slipway.marathonapi.Container;
import io.slipway.marathonapi.ReadinessCheck;
import io.slipway.marathonapi.ResourceLimits;
import io.slipway.marathonapi.template.ContainerTemplate;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.mesosapi.CheckInfo;
import io.slipway.mesosapi.HealthCheck;
import io.slipway.mesosapi.LinuxInfo;
import io.slipway.mesosapi.ReadinessInfo;
import io.slipway.mesosapi.TaskOptions;
import io.slipway.resources.Resources;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts checks, limits and settings of the kernel to the options of a task. Pure. */
final class Options {
    private Options() {}

    /** @param ports those of the container */
    static TaskOptions of(TaskTemplate template, ContainerTemplate container, List<TaskPort> ports) {
        ResourceLimits limits = container.size().sharesLimits()
                ? new ResourceLimits(null, template.spec().resources().milli(Resources.MEM) / 1000.0)
                : container.size().limits();
        List<ReadinessCheck> readiness = container.checks().readiness();
        TaskOptions options = new TaskOptions(
                check(container.checks().reported(), ports),
                readiness.isEmpty() ? null : readiness(readiness.get(0), ports),
                limits == null ? null : limits.cpus(),
                limits == null ? null : limits.mem(),
                container.program().terminal(),
                container.image() == null ? LinuxInfo.NONE : linux(container.linux(), template.groupLinux()));
        return options.equals(TaskOptions.NONE) ? TaskOptions.NONE : options; // most tasks share this object
    }

    private static List<String> names(List<TaskPort> ports) {
        return ports.stream().map(TaskPort::name).toList();
    }

    /** Earlier versions have stored checks without a target. */
    private static @Nullable CheckInfo check(@Nullable AppCheck check, List<TaskPort> ports) {
        if (check == null || !check.hasTarget(names(ports))) {
            return null;
        }
        return new CheckInfo(
                probe(check, ports),
                Duration.ofSeconds(check.delaySeconds()),
                interval(check.intervalSeconds()),
                interval(check.timeoutSeconds()));
    }

    private static HealthCheck.Probe probe(AppCheck check, List<TaskPort> ports) {
        if (check.probe() instanceof AppCheck.Exec exec) {
            return new HealthCheck.Command(exec.command());
        }
        Integer fixed = check.fixedPort();
        int port = fixed == null ? ports.get(check.portIndex(names(ports))).reachable() : fixed;
        return check.probe() instanceof AppCheck.Http http
                ? new HealthCheck.Http(
                        http.scheme().toLowerCase(Locale.ROOT),
                        null,
                        port,
                        Objects.requireNonNullElse(http.path(), "/"),
                        false,
                        true)
                : new HealthCheck.Tcp(port);
    }

    private static @Nullable ReadinessInfo readiness(ReadinessCheck check, List<TaskPort> ports) {
        int index = names(ports).indexOf(check.portName());
        return index < 0
                ? null
                : new ReadinessInfo(
                        new HealthCheck.Http(
                                check.protocol().toLowerCase(Locale.ROOT),
                                null,
                                ports.get(index).reachable(),
                                check.path(),
                                false),
                        check.httpStatusCodesForReady(),
                        interval(check.intervalSeconds()),
                        interval(check.timeoutSeconds()),
                        check.preserveLastResponse());
    }

    private static Duration interval(int seconds) {
        return Duration.ofSeconds(Math.max(1, seconds));
    }

    private static LinuxInfo linux(Container.@Nullable LinuxInfo own, Container.@Nullable LinuxInfo pod) {
        boolean hasSeccomp = own != null && (own.seccompProfile() != null || own.unconfined() != null);
        Container.LinuxInfo seccomp = hasSeccomp ? own : pod;
        return new LinuxInfo(
                seccomp == null ? null : seccomp.seccompProfile(),
                seccomp != null && Boolean.TRUE.equals(seccomp.unconfined()),
                own != null && "SHARE_PARENT".equals(own.ipcMode()),
                own == null ? null : own.shmSize(),
                pod == null ? null : linux(pod, null));
    }
}
