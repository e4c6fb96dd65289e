package io.slipway.scheduler.launch;

import io.slipway.marathonapi.AppCheck;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Container;
import io.slipway.marathonapi.PodContainer;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.ReadinessCheck;
import io.slipway.marathonapi.ResourceLimits;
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

    /** @param ports for each port of the app the number at which the agent reaches it */
    static TaskOptions of(AppDefinition app, List<Integer> ports) {
        Container container = app.container();
        PodContainer.Options given = new PodContainer.Options(
                app.check(),
                app.resourceLimits(),
                app.tty(),
                container == null ? null : container.linuxInfo(),
                List.of());
        if (given.equals(PodContainer.Options.NONE) && app.readinessChecks().isEmpty()) {
            return TaskOptions.NONE;
        }
        ResourceLimits limits = given.resourceLimits();
        boolean hasImage = !app.images().isEmpty();
        return new TaskOptions(
                check(given.check(), app.portNames(), ports),
                app.readinessChecks().isEmpty()
                        ? null
                        : readiness(app.readinessChecks().get(0), app.portNames(), ports),
                limits == null ? null : limits.cpus(),
                limits == null ? null : limits.mem(),
                Boolean.TRUE.equals(given.tty()),
                hasImage ? linux(given.linuxInfo(), null) : LinuxInfo.NONE);
    }

    /** @param ports for each endpoint of the container the number at which the agent reaches it */
    static TaskOptions of(PodDefinition pod, PodContainer container, List<Integer> ports) {
        PodContainer.Options given = container.options();
        ResourceLimits limits = Boolean.TRUE.equals(pod.shared().legacySharedCgroups())
                ? new ResourceLimits(null, pod.resources().milli(Resources.MEM) / 1000.0)
                : given.resourceLimits();
        boolean hasImage = container.image() != null;
        return new TaskOptions(
                check(
                        given.check(),
                        container.endpoints().stream()
                                .map(PodContainer.Endpoint::name)
                                .toList(),
                        ports),
                null,
                limits == null ? null : limits.cpus(),
                limits == null ? null : limits.mem(),
                Boolean.TRUE.equals(given.tty()),
                hasImage ? linux(given.linuxInfo(), pod.shared().linuxInfo()) : LinuxInfo.NONE,
                TaskFiles.of(given.files(), pod.secrets()));
    }

    /** Earlier versions have stored checks without a target. */
    private static @Nullable CheckInfo check(@Nullable AppCheck check, List<String> names, List<Integer> ports) {
        if (check == null || !check.hasTarget(names)) {
            return null;
        }
        return new CheckInfo(
                probe(check, names, ports),
                Duration.ofSeconds(check.delaySeconds()),
                interval(check.intervalSeconds()),
                interval(check.timeoutSeconds()));
    }

    private static HealthCheck.Probe probe(AppCheck check, List<String> names, List<Integer> ports) {
        if (check.probe() instanceof AppCheck.Exec exec) {
            return new HealthCheck.Command(exec.command());
        }
        Integer fixed = check.fixedPort();
        int port = fixed == null ? ports.get(check.portIndex(names)) : fixed;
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

    private static @Nullable ReadinessInfo readiness(ReadinessCheck check, List<String> names, List<Integer> ports) {
        int index = names.indexOf(check.portName());
        return index < 0
                ? null
                : new ReadinessInfo(
                        new HealthCheck.Http(
                                check.protocol().toLowerCase(Locale.ROOT), null, ports.get(index), check.path(), false),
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
