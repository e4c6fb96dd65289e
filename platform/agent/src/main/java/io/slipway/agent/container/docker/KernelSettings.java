package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.agent.container.ImageSpec;
import io.slipway.mesosapi.LinuxInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Puts a task's {@link LinuxInfo} into the request for its container. Reads a file for a seccomp profile. */
final class KernelSettings {
    /** What Mesos calls the profile that it is installed with, which is that of Docker. */
    private static final String DEFAULT_PROFILE = "default.json";

    private static final long MIB = 1 << 20;

    private KernelSettings() {}

    /** Whether the container uses the IPC namespace of its group's holder. */
    static boolean sharesHolder(ImageSpec image) {
        LinuxInfo linux = image.options().linux();
        return image.group() != null
                && linux.sharesIpc()
                && (linux.parent() == null || !linux.parent().sharesIpc());
    }

    /**
     * @param profiles the folder with seccomp profiles
     * @throws IllegalArgumentException if the profile cannot be read; the message is for users
     */
    static void add(ImageSpec image, Path profiles, ObjectNode host) {
        LinuxInfo linux = image.options().linux();
        if (linux.sharesIpc() && !sharesHolder(image)) {
            host.put("IpcMode", "host");
        } else if (!linux.sharesIpc()) {
            addShm(linux, host);
        }
        if (linux.unconfined()) {
            host.withArrayProperty("SecurityOpt").add("seccomp=unconfined");
        } else if (linux.seccompProfile() != null) {
            profile(profiles, linux.seccompProfile())
                    .ifPresent(text -> host.withArrayProperty("SecurityOpt").add("seccomp=" + text));
        }
    }

    /** For the holder of the task's group. */
    static void addToHolder(ImageSpec image, ObjectNode host) {
        host.put("IpcMode", "shareable");
        LinuxInfo group = image.options().linux().parent();
        if (group != null) {
            addShm(group, host);
        }
    }

    private static void addShm(LinuxInfo linux, ObjectNode host) {
        if (linux.shmMb() != null) {
            host.put("ShmSize", linux.shmMb() * MIB);
        }
    }

    private static Optional<String> profile(Path profiles, String name) {
        if (!name.matches("\\w[\\w.-]*")) {
            throw new IllegalArgumentException(
                    "the seccomp profile '" + name + "' must be the name of a file in " + profiles);
        }
        Path file = profiles.resolve(name);
        if (name.equals(DEFAULT_PROFILE) && !Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(Files.readString(file));
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "cannot read the seccomp profile " + file + ": copy it to every agent", e);
        }
    }
}
