package io.slipway.runtime.text;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The domains in which a cluster names its nodes, tasks and virtual IPs. */
public final class ClusterDomains {
    /** The domain of Mesos-DNS. Nobody can register a name in it. */
    public static final String MESOS = "mesos";

    /** The zone with the names of virtual IPs. */
    public static final String VIPS = "l4lb.thisdcos.directory";

    /** All of them. */
    public static final List<String> ALL = List.of(MESOS, "thisdcos.directory", "thisdcos.global");

    /** The zones that have the names of nodes and tasks; of two that contain each other, the inner one first. */
    public static final List<String> ZONES = List.of(
            MESOS,
            "agentip.dcos.thisdcos.directory",
            "autoip.dcos.thisdcos.directory",
            "containerip.dcos.thisdcos.directory",
            "dcos.thisdcos.directory",
            "agentip.dcos.thisdcos.global",
            "autoip.dcos.thisdcos.global",
            "containerip.dcos.thisdcos.global",
            "dcos.thisdcos.global");

    /** What every {@code no_proxy} in a cluster needs. */
    public static final List<String> NO_PROXY = Stream.concat(
                    Stream.of("localhost", "127.0.0.1"), ALL.stream().map(domain -> "." + domain))
            .toList();

    private static final int MASTERS_MAX = 9;

    private ClusterDomains() {}

    /** @param name in lower case, without a final dot */
    public static boolean contain(String name) {
        return ALL.stream().anyMatch(domain -> name.endsWith("." + domain));
    }

    /** The names that can lead to a master, for its certificate. Clients refuse a wildcard in a top-level domain. */
    public static List<String> ofMasters() {
        Stream<String> labels = Stream.concat(
                Stream.of("leader", "master", "marathon", "metronome"),
                IntStream.range(0, MASTERS_MAX).mapToObj(number -> "master" + number));
        return Stream.concat(
                        labels.map(label -> label + "." + MESOS),
                        ZONES.stream()
                                .filter(zone -> !zone.equals(MESOS) && !zone.startsWith("containerip."))
                                .map(zone -> "*." + zone))
                .toList();
    }
}
