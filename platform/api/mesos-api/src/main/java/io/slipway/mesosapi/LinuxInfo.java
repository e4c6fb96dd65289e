package io.slipway.mesosapi;

import org.jspecify.annotations.Nullable;

/**
 * Settings of the kernel for a container with an image.
 *
 * @param seccompProfile the name of a file on the agent; null for the engine's default
 * @param unconfined whether it runs without a seccomp profile
 * @param sharesIpc whether it uses the IPC namespace of its group, or without a group that of the host
 * @param shmMb the size of its own {@code /dev/shm}; null for the engine's default
 * @param parent the same for its group; an addition to Mesos, where the group's executor has it
 */
public record LinuxInfo(
        @Nullable String seccompProfile,
        boolean unconfined,
        boolean sharesIpc,
        @Nullable Integer shmMb,
        @Nullable LinuxInfo parent) {
    /** The defaults of the engine. */
    public static final LinuxInfo NONE = new LinuxInfo(null, false, false, null, null);
}
