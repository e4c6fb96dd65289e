package io.slipway.marathonapi;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.resources.Resources;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One container of a pod.
 *
 * @param name unique in the pod; the end of its task's id
 * @param command null for the default command of the image
 * @param cpus CPUs
 * @param mem MiB of memory
 * @param disk MiB of disk
 * @param gpus GPUs
 * @param endpoints ports
 * @param image null for a process without an image
 * @param environment environment variables; they override those of the pod
 * @param user operating system user; null for the pod's
 * @param healthCheck null for none
 * @param mounts volumes of the pod that it mounts
 * @param artifacts files that are fetched before it starts
 * @param labels labels
 * @param killGracePeriodSeconds time between SIGTERM and SIGKILL; null for the agent's default
 * @param options what few containers have
 */
public record PodContainer(
        String name,
        @Nullable Command command,
        double cpus,
        double mem,
        double disk,
        int gpus,
        List<Endpoint> endpoints,
        @Nullable Image image,
        Map<String, EnvValue> environment,
        @Nullable String user,
        @Nullable HealthCheck healthCheck,
        List<Mount> mounts,
        List<Fetch> artifacts,
        Map<String, String> labels,
        @Nullable Double killGracePeriodSeconds,
        Options options) {
    /** Copies the collections. */
    public PodContainer {
        endpoints = List.copyOf(endpoints);
        environment = Copies.of(environment);
        mounts = List.copyOf(mounts);
        artifacts = List.copyOf(artifacts);
        labels = Copies.of(labels);
    }

    /**
     * A command: either text for a shell or an argument vector.
     *
     * @param shell command for {@code /bin/sh -c}
     * @param argv the program and its arguments; with an image the arguments of its entry point
     * @param overrideEntrypoint whether {@code argv} begins with the program also with an image
     */
    public record Command(@Nullable String shell, List<String> argv, boolean overrideEntrypoint) {
        /** A command that keeps the entry point. */
        public Command(@Nullable String shell, List<String> argv) {
            this(shell, argv, false);
        }

        /** Copies the list. */
        public Command {
            argv = List.copyOf(argv);
        }
    }

    /**
     * A port.
     *
     * @param name unique in the pod
     * @param containerPort port in the container, 0 for any; null on the host network
     * @param hostPort port of the host, 0 for any; null for none
     * @param protocols any names, as in Marathon
     * @param labels labels, such as {@code VIP_0}
     * @param networkNames the networks on which it is mapped; empty for the only one
     */
    public record Endpoint(
            String name,
            @Nullable Integer containerPort,
            @Nullable Integer hostPort,
            @JsonProperty("protocol") List<String> protocols,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> labels,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> networkNames) {
        /** Copies the collections. */
        public Endpoint {
            networkNames = List.copyOf(networkNames);
            protocols = List.copyOf(protocols);
            labels = Copies.of(labels);
        }

        /** {@code tcp}, {@code udp} or both. Other protocols, such as {@code http}, run over TCP. */
        public List<String> transports() {
            return protocols.stream()
                    .map(name -> name.equalsIgnoreCase("udp") ? "udp" : "tcp")
                    .distinct()
                    .toList();
        }

        /** On the host's network every endpoint needs a host port. */
        public PortRequest request(boolean hostNetwork) {
            Integer host = hostNetwork && hostPort == null ? Integer.valueOf(0) : hostPort;
            return new PortRequest(
                    host,
                    hostNetwork ? null : containerPort,
                    0,
                    host == null ? 0 : host,
                    name,
                    String.join(",", transports()),
                    labels);
        }
    }

    /**
     * A container image.
     *
     * @param pullSecret name of the pod's secret with the login for its registry; null for none
     */
    public record Image(
            String id, boolean forcePull, @Nullable String pullSecret) {}

    /**
     * The fields that are the same as those of an app.
     *
     * @param tty whether it gets a pseudo-terminal
     */
    public record Options(
            @Nullable AppCheck check,
            @Nullable ResourceLimits resourceLimits,
            @Nullable Boolean tty,
            Container.@Nullable LinuxInfo linuxInfo,
            TaskAdditions added) {
        /** None of them. */
        public static final Options NONE = new Options(null, null, null, null, TaskAdditions.NONE);
    }

    /** A volume of the pod and its path in the container. */
    public record Mount(String name, String path, boolean readOnly) {}

    /**
     * A health check. Exactly one of endpoint and command is given.
     *
     * @param protocol null for a command
     * @param endpoint name of the endpoint; null for a command
     * @param path of an HTTP check
     * @param command the command that is run in the container
     * @param gracePeriodSeconds failures before the first success are ignored for this time
     * @param intervalSeconds time between two checks
     * @param timeoutSeconds a check that takes longer fails
     * @param maxConsecutiveFailures number of failures in a row after which the instance is killed
     * @param delaySeconds delay before the first check
     */
    public record HealthCheck(
            @Nullable Protocol protocol,
            @Nullable String endpoint,
            @Nullable String path,
            @Nullable Command command,
            int gracePeriodSeconds,
            int intervalSeconds,
            int timeoutSeconds,
            int maxConsecutiveFailures,
            int delaySeconds) {
        /** The protocols. */
        public enum Protocol {
            HTTP,
            HTTPS,
            TCP
        }
    }

    /** Its resources without ports. */
    public Resources resources() {
        Resources scalars = Resources.of(cpus, mem, disk);
        return gpus == 0 ? scalars : scalars.plus(Resources.scalar(Resources.GPUS, gpus));
    }
}
