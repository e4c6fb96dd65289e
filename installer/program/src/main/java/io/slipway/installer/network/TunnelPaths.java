package io.slipway.installer.network;

import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.fleet.Outcome;
import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.Result;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.NetworkSettings;
import io.slipway.installer.preflight.Facts;
import io.slipway.installer.preflight.Probes;
import io.slipway.installer.probe.DatagramProbe;
import io.slipway.runtime.text.ShellQuote;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Sends packets to the tunnel's port between agents, and so finds firewalls and the MTU. Each agent gets them from at
 * most three others. Blocks.
 *
 * @param mtu the largest packet to try
 */
record TunnelPaths(Fleet fleet, String clusterName, Map<HostSpec, Facts> facts, int port, int mtu) {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** A running agent lets only packets with its tunnel's mark leave for that port. These peers have no tunnel yet. */
    private static final String MARKED = """
            PATH=$PATH:/usr/sbin:/sbin
            if [ -e /sys/class/net/slipvx ]; then
              trap 'nft delete table ip slipway_probe' EXIT
              nft -f - <<END || exit
            table ip slipway_probe {
              set peers { type ipv4_addr; timeout 90s; elements = { $(echo "$peers" | tr ' ' ,) }; }
              chain out { type filter hook postrouting priority 190; ip daddr @peers udp dport 4799 mark set 0x200000; }
            }
            END
            fi
            """;

    /** The kernel fragments packets above the MTU of a device, or one that it has learned from a router. */
    private static final String ROUTES = """
            PATH=$PATH:/usr/sbin:/sbin
            for peer in $peers; do
              route=$(ip -o route get "$peer" 2>/dev/null) || continue
              device=${route#* dev }
              echo "$peer=$(cat "/sys/class/net/${device%% *}/mtu")"
              echo "$route" | sed -n "s/.* mtu [a-z ]*\\([0-9]*\\).*/$peer=\\1/p"
            done
            """;

    /** @param largest the size of the largest packet that arrived in one piece; 0 if none arrived */
    record Link(HostSpec from, HostSpec to, int largest) {}

    /** Measures the ways to these agents. Those without Java, or whose port is in use, are left out. */
    List<Link> to(Collection<HostSpec> receivers) {
        List<HostSpec> able = facts.keySet().stream()
                .filter(host -> host.runsTasks() && !of(host).javaHomes().isEmpty())
                .toList();
        Map<HostSpec, List<HostSpec>> targets = new LinkedHashMap<>();
        receivers.stream()
                .filter(host -> able.contains(host) && !of(host).all("udp").contains(String.valueOf(port)))
                .forEach(to -> senders(able, to)
                        .forEach(from -> targets.computeIfAbsent(from, any -> new ArrayList<>())
                                .add(to)));
        Set<HostSpec> listeners =
                targets.values().stream().flatMap(List::stream).collect(Collectors.toSet());
        try {
            Map<HostSpec, String> folders = values(fleet.onAll(listeners, this::listen));
            Map<HostSpec, Facts> routes = values(fleet.onAll(
                    targets.keySet(), (spec, host) -> send(spec, host, Objects.requireNonNull(targets.get(spec)))));
            Map<HostSpec, String> heard = values(fleet.onAll(
                    folders.keySet(),
                    (spec, host) -> host.run("cat " + folders.get(spec) + "/out", TIMEOUT)
                            .out()));
            List<Link> links = new ArrayList<>();
            routes.forEach((from, route) -> Objects.requireNonNull(targets.get(from)).stream()
                    .filter(to -> heard.getOrDefault(to, "").contains("listening"))
                    .forEach(to -> {
                        int arrived = sizes(Facts.parse(heard.getOrDefault(to, ""), 0, 0)
                                        .all(from.address()))
                                .max()
                                .orElse(0);
                        links.add(new Link(
                                from, to, sizes(route.all(address(from, to))).reduce(arrived, Math::min)));
                    }));
            return links;
        } finally {
            fleet.onAll(
                    Stream.concat(listeners.stream(), targets.keySet().stream())
                            .distinct()
                            .toList(),
                    (spec, host) -> {
                        Probes.end(host, clusterName);
                        return true;
                    });
        }
    }

    /** The MTU of the device that has an agent's address, up to {@link #mtu}. */
    int ofDevice(HostSpec host) {
        return sizes(after(of(host).all("device"), address(host, host))
                        .flatMap(device -> after(of(host).all("mtu"), device))
                        .toList())
                .reduce(mtu, Math::min);
    }

    private static Stream<String> after(List<String> lines, String word) {
        return lines.stream()
                .filter(line -> line.startsWith(word + " "))
                .map(line -> line.substring(word.length() + 1));
    }

    /** Its neighbours in the list and the one farthest away, which is the most likely to be at another site. */
    private static Stream<HostSpec> senders(List<HostSpec> all, HostSpec to) {
        return IntStream.of(1, -1, all.size() / 2)
                .mapToObj(step -> all.get(Math.floorMod(all.indexOf(to) + step, all.size())))
                .filter(from -> !from.equals(to))
                .distinct();
    }

    private String listen(HostSpec spec, Host host) {
        String folder = Probes.place(host, clusterName, DatagramProbe.class);
        host.run("""
            cd %s || exit
            nohup %s listen 120 0.0.0.0 %d >out 2>&1 </dev/null &
            i=0; while [ $i -lt 300 ] && [ ! -s out ]; do sleep 0.1; i=$((i+1)); done
            """.formatted(folder, probe(spec, folder), port), TIMEOUT);
        return folder;
    }

    private Facts send(HostSpec spec, Host host, List<HostSpec> targets) {
        String peers = targets.stream().map(to -> address(spec, to)).collect(Collectors.joining(" "));
        Result result = host.run(
                "peers=" + ShellQuote.always(peers) + "\n" + (port == NetworkSettings.VXLAN_PORT ? MARKED : "")
                        + probe(spec, Probes.place(host, clusterName, DatagramProbe.class)) + " send " + spec.address()
                        + " " + port + " " + mtu + " $peers </dev/null || exit\n" + ROUTES,
                TIMEOUT);
        if (!result.ok()) {
            throw new HostException(HostException.Kind.FAILED, "the probe failed: " + result.text(), "check the host");
        }
        return Facts.parse(result.out(), 0, 0);
    }

    private String probe(HostSpec host, String folder) {
        return ShellQuote.always(of(host).javaHomes().get(0) + "/bin/java")
                + " -Xint -XX:+UseSerialGC -XX:-UsePerfData -Xmx32m -cp " + folder + " "
                + DatagramProbe.class.getName();
    }

    private String address(HostSpec from, HostSpec to) {
        return of(to).one("detected").orElseGet(() -> of(from).numbers().getOrDefault(to.address(), to.address()));
    }

    private Facts of(HostSpec host) {
        return Objects.requireNonNull(facts.get(host));
    }

    private static IntStream sizes(List<String> texts) {
        return texts.stream().filter(text -> text.matches("[0-9]{1,6}")).mapToInt(Integer::parseInt);
    }

    /** The results of the hosts that have one. Other checks report hosts that do not respond. */
    static <T> Map<HostSpec, T> values(Map<HostSpec, Outcome<T>> outcomes) {
        Map<HostSpec, T> values = new LinkedHashMap<>();
        outcomes.forEach((host, outcome) -> outcome.value().ifPresent(value -> values.put(host, value)));
        return values;
    }
}
