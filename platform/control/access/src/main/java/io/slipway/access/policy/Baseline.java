package io.slipway.access.policy;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.template.TaskTemplate;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a confined workload may ask for unless a rule says otherwise: enough for ordinary images. Unlike in Kubernetes
 * it includes the host's network, which is the default of apps.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/security/pod-security-standards/">Pod Security Standards</a>
 */
public final class Baseline {
    /** The budget of a top-level path for its definitions and secrets. */
    static final int STORAGE_MB = 16;

    /** All that it allows. */
    public static final List<Permit> PERMITS = Stream.of(
                    each("", "process no-priority priority=100 registry network host-namespace=network unlimited=cpus"),
                    each("seccomp=", "default.json"),
                    each("capability=", "AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL NET_BIND_SERVICE"),
                    each("capability=", "SETFCAP SETGID SETPCAP SETUID SYS_CHROOT"),
                    each("parameter=", "add-host cap-drop dns dns-option dns-search domainname entrypoint env expose"),
                    each("parameter=", "group-add hostname init interactive label log-opt read-only rm shm-size"),
                    each("parameter=", "stop-signal stop-timeout tmpfs tty user workdir"),
                    each("parameter=security-opt:", "no-new-privileges"),
                    each("parameter=ulimit:", "core memlock nofile nproc stack"),
                    each("parameter=sysctl:net.ipv4.", "ip_local_port_range ip_unprivileged_port_start tcp_syncookies"),
                    each("parameter=sysctl:net.ipv4.tcp_keepalive_", "time intvl probes"))
            .flatMap(permits -> permits)
            .toList();

    private Baseline() {}

    private static Stream<Permit> each(String prefix, String words) {
        return Stream.of(words.split(" ")).map(word -> Permit.parse(prefix + word));
    }

    /** Whether it needs no rule. */
    public static boolean allows(Permit wanted) {
        return PERMITS.stream().anyMatch(permit -> permit.covers(wanted));
    }

    /** What an app asks for beyond it, as 'slipway policy allow' takes it. */
    public static List<String> exceededBy(AppDefinition app) {
        return SpecWishes.of(TaskTemplate.of(app)).stream()
                .map(Wish::permit)
                .filter(permit -> !allows(permit))
                .map(Permit::toString)
                .distinct()
                .toList();
    }
}
