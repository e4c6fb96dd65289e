package io.slipway.marathonapi;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The container of an app.
 *
 * @param type the container runtime
 * @param docker the image; null for none
 * @param portMappings empty on the host network
 * @param volumes mounted volumes
 * @param linuxInfo seccomp and IPC settings
 */
public record Container(
        Type type,
        @Nullable Docker docker,
        List<PortMapping> portMappings,
        List<Volume> volumes,
        @Nullable LinuxInfo linuxInfo) {
    /** The container runtimes. */
    public enum Type {
        DOCKER,
        MESOS
    }

    /** Copies the lists. */
    public Container {
        portMappings = List.copyOf(portMappings);
        volumes = List.copyOf(volumes);
    }

    /** Returns a copy with these port mappings. */
    public Container withPortMappings(List<PortMapping> other) {
        return new Container(type, docker, other, volumes, linuxInfo);
    }

    /**
     * A container image.
     *
     * @param image reference, such as {@code nginx:1.27}
     * @param forcePullImage pull the image even if the agent has it
     * @param privileged run with all privileges
     * @param parameters options of the Docker command line
     * @param pullSecret name of the secret for the registry
     */
    public record Docker(
            String image,
            boolean forcePullImage,
            boolean privileged,
            List<Parameter> parameters,
            @Nullable String pullSecret) {
        /** Copies the list. */
        public Docker {
            parameters = List.copyOf(parameters);
        }
    }

    /** An option of the Docker command line. */
    public record Parameter(String key, String value) {}

    /**
     * Linux settings of a container.
     *
     * @param seccompProfile name of the seccomp profile
     * @param unconfined run without a seccomp profile
     * @param ipcMode {@code PRIVATE} or {@code SHARE_PARENT}
     * @param shmSize MiB of shared memory
     */
    public record LinuxInfo(
            @Nullable String seccompProfile,
            @Nullable Boolean unconfined,
            @Nullable String ipcMode,
            @Nullable Integer shmSize) {}

    /** The persistent volumes among the volumes. */
    public List<Volume.Persistent> persistentVolumes() {
        return volumes.stream()
                .filter(Volume.Persistent.class::isInstance)
                .map(Volume.Persistent.class::cast)
                .toList();
    }
}
