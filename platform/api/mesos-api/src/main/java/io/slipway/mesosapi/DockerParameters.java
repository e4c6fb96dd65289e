package io.slipway.mesosapi;

import java.util.List;

/** The options of {@code docker run} that agents apply. */
public final class DockerParameters {
    /** Their keys, sorted. */
    public static final List<String> KEYS = List.of("""
            P add-host blkio-weight c cap-add cap-drop cgroup-parent cgroupns cpu-period
            cpu-quota cpu-shares cpus cpuset-cpus cpuset-mems device dns dns-opt dns-option
            dns-search domainname e entrypoint env expose group-add h hostname i init
            interactive ip ip6 ipc l label link log-driver log-opt m mac-address memory
            memory-reservation memory-swap memory-swappiness net net-alias network
            network-alias oom-kill-disable oom-score-adj p pid pids-limit privileged publish
            publish-all read-only rm runtime security-opt shm-size stop-signal stop-timeout
            storage-opt sysctl t tmpfs tty u ulimit user userns uts v volume volume-driver
            volumes-from w workdir""".split("\\s"));

    private DockerParameters() {}

    /** The message for any other key. */
    public static String unsupported(String key) {
        return "docker parameter '" + key + "' is not supported; expected one of " + String.join(", ", KEYS);
    }
}
