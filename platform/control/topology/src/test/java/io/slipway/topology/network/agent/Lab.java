package io.slipway.topology.network.agent;

import io.slipway.mesosapi.agent.TaskNetworks;
import io.slipway.runtime.files.Sha256;
import io.slipway.testing.Await;
import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.vips.nft.Programs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Hosts and containers as network namespaces, on a switch in a namespace of its own. All end with this process. */
final class Lab implements AutoCloseable {
    private final List<Process> processes = new ArrayList<>();
    private final List<Path> cgroups = new ArrayList<>();
    private final String echo = Files.readString(Checkout.path("platform/control/topology/src/test/resources/echo.pl"));
    private final Place hub = namespace();

    /** Where and as whom programs run. */
    record Place(long pid, List<String> prefix) implements Programs {
        List<String> command(String... words) {
            return Stream.concat(prefix.stream(), Stream.of(words)).toList();
        }

        Place as(long uid) {
            return new Place(pid, command("setpriv", "--reuid=" + uid, "--regid=" + uid, "--clear-groups"));
        }

        String sh(String script) {
            return Commands.run(command("sh", "-ec", script), "");
        }

        @Override
        public String run(String input, String... command) throws IOException {
            return Programs.SYSTEM.run(input, command(command).toArray(String[]::new));
        }
    }

    Lab() throws IOException {
        hub.sh("ip link add br0 up type bridge");
    }

    private Place namespace() throws IOException {
        long pid = Long.parseLong(line(start(List.of(
                "unshare",
                "--net",
                "--mount",
                "sh",
                "-ec",
                "mount -t tmpfs none /run; ip link set lo up; echo $$; cat; ip link delete slipwg 2>/dev/null"))));
        return new Place(pid, List.of("nsenter", "-t", String.valueOf(pid), "--net", "--mount", "--"));
    }

    /** Returns a new machine on the hosts' network, with a strict check of sources. */
    Place host(String address) throws IOException {
        Place host = plug(hub, "br0", address, "198.51.100.254", 1500);
        host.sh("echo 1 >/proc/sys/net/ipv4/conf/all/rp_filter");
        return host;
    }

    /** Does what an engine does. */
    Place container(Place host, TaskNetworks.Lease lease, int hostPort) throws IOException {
        String gateway = lease.subnet().replace(".0/24", ".1");
        host.sh(
                "ip link show br-slipway 2>/dev/null || { ip link add br-slipway address 02:00:00:00:00:01 up type bridge; ip address add "
                        + gateway + "/24 dev br-slipway; }");
        for (String hook : List.of("prerouting", "output")) {
            host.sh(
                    "nft 'table ip engine { chain at_%1$s { type nat hook %1$s priority -100; fib daddr type local meta l4proto { tcp, udp } th dport %2$d dnat to %3$s:80; }; }'"
                            .formatted(hook, hostPort, lease.address()));
        }
        return plug(host, TaskNetworks.BRIDGE, lease.address(), gateway, lease.mtu());
    }

    private Place plug(Place outer, String bridge, String address, String gateway, int mtu) throws IOException {
        Place inner = namespace();
        outer.sh(
                "ip link add v%1$d mtu %3$d type veth peer name eth1 mtu %3$d netns %1$d; ip link set v%1$d master %2$s up"
                        .formatted(inner.pid(), bridge, mtu));
        inner.sh(
                "ip address add " + address + "/24 dev eth1; ip link set eth1 up; ip route add default via " + gateway);
        return inner;
    }

    /** Returns a place in a cgroup like that of a container on the host's network. */
    Place inCgroup(Place host) throws IOException {
        Path root = Path.of(
                Files.exists(Path.of("/sys/fs/cgroup/cgroup.procs")) ? "/sys/fs/cgroup" : "/sys/fs/cgroup/unified");
        Path cgroup = Files.createDirectories(
                root.resolve("slipway.slice").resolve(Sha256.of(hub.pid() + " " + cgroups.size())));
        cgroups.add(cgroup);
        return new Place(
                host.pid(), host.command("sh", "-ec", "echo $$ >$0/cgroup.procs; exec \"$@\"", cgroup.toString()));
    }

    /** Starts a server, and returns its pid. */
    long serve(Place place, int one, int other) throws IOException {
        return Long.parseLong(line(start(place.command("perl", "-e", echo, "serve", "" + one, "" + other))));
    }

    /** Returns for each target that answers the address that it has seen. */
    Map<String, String> ask(Place from, Collection<String> targets) {
        return Commands.run(
                        Stream.concat(from.command("perl", "-e", echo, "ask").stream(), targets.stream())
                                .toList(),
                        "")
                .lines()
                .filter(line -> !line.endsWith(" no"))
                .map(line -> line.split(" ", 2))
                .collect(Collectors.toMap(words -> words[0], words -> words[1]));
    }

    /** Opens a connection, and returns what says whether it still works. */
    Callable<Boolean> hold(Place from, String target) throws IOException {
        Process client = start(from.command("perl", "-e", echo, "hold", target));
        return () -> {
            client.outputWriter(StandardCharsets.UTF_8).append('\n').flush();
            return !line(client).equals("no");
        };
    }

    private Process start(List<String> command) throws IOException {
        processes.add(new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start());
        return processes.get(processes.size() - 1);
    }

    private static String line(Process process) throws IOException {
        return Objects.requireNonNull(
                process.inputReader(StandardCharsets.UTF_8).readLine());
    }

    @Override
    public void close() throws IOException {
        for (Process process : processes) {
            process.getOutputStream().close();
        }
        Await.until("all programs to end", () -> processes.stream().noneMatch(Process::isAlive));
        for (Path cgroup : cgroups) {
            Files.delete(cgroup);
        }
    }
}
