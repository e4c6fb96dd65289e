package io.slipway.universe.edge.floating;

import io.slipway.runtime.process.Subprocess;
import io.slipway.runtime.text.Cidr;
import io.slipway.runtime.time.Pause;
import io.slipway.universe.edge.Programs;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The network interface for the floating addresses, and what edge changes in the kernel for them. Blocks.
 *
 * <p>When an address moves, packets of open connections arrive at the new holder, which would reset them. So for a
 * while that passes on the packets of each connection whose first one it has not seen. The former holder takes them
 * in by a routing rule that ARP does not see, and answers the client directly.
 *
 * @param own this host's addresses on the interface, one for each of {@code addresses}
 */
record Link(String device, List<String> addresses, List<String> own) {
    /** If edge is killed, the kernel removes the address after this time. */
    private static final int LEASE_SECONDS = 15;

    private static final Pattern LIFETIME = Pattern.compile("valid_lft ([0-9]{1,9})sec");
    private static final Pattern NEIGHBOUR = Pattern.compile("lladdr (\\S+)");
    private static final Duration COMMAND = Duration.ofSeconds(10);

    /** Long enough for a second request of ARP. */
    private static final Duration PROBE = Duration.ofMillis(1300);

    private static final int DISCARD_PORT = 9;
    private static final String TABLE = "4797";

    /** @param named the interface; empty for the one in whose network the first address is */
    static Link find(List<String> addresses, String named) throws IOException {
        String floating = addresses.get(0);
        Optional<Link> found = Optional.empty();
        for (NetworkInterface card : Collections.list(NetworkInterface.getNetworkInterfaces())) {
            for (InterfaceAddress one : card.getInterfaceAddresses()) {
                String source = one.getAddress().getHostAddress();
                if (!(one.getAddress() instanceof Inet4Address) || card.isLoopback() || card.isVirtual()) {
                    continue;
                }
                Cidr network = Cidr.of(source + "/" + one.getNetworkPrefixLength());
                boolean near = network.size() > 1 && network.contains(floating);
                boolean fits = named.isEmpty() ? near : named.equals(card.getName());
                // Further floating addresses are among those with a prefix of 32.
                if (fits && (found.isEmpty() || network.size() > 1) && (near || !source.equals(floating))) {
                    found = Optional.of(new Link(card.getName(), addresses, own(card, source, addresses)));
                }
            }
        }
        return found.orElseThrow(() -> new IOException(
                named.isEmpty()
                        ? "it is in no network of this host; choose one that is, or set the option floating.interface"
                        : "this host has no interface " + named + " with an IPv4 address; change floating.interface"));
    }

    private static List<String> own(NetworkInterface card, String source, List<String> addresses) throws IOException {
        if (addresses.size() == 1) {
            return List.of(source);
        }
        return card.inetAddresses()
                .filter(one -> one instanceof Inet6Address && one.isLinkLocalAddress())
                .findFirst()
                .map(one -> List.of(source, one.getHostAddress().replaceFirst("%.*", "")))
                .orElseThrow(
                        () -> new IOException(card.getName() + " has no IPv6; remove the option floating.address6"));
    }

    static boolean isSix(String address) {
        return address.contains(":");
    }

    /** The address with the length of its prefix. */
    static String alone(String address) {
        return address + (isSix(address) ? "/128" : "/32");
    }

    /** Who has an address; empty if it is free. It removes one that a killed instance has left here. */
    Optional<String> user(String address) throws IOException, InterruptedException {
        String here = ip(address, "-o address show to " + address);
        if (!here.isEmpty()) {
            Matcher lifetime = LIFETIME.matcher(here);
            if (!lifetime.find() || Integer.parseInt(lifetime.group(1)) > LEASE_SECONDS) {
                return Optional.of("this host itself");
            }
            attempt(address, "address delete " + alone(address) + " dev " + device);
        }
        attempt(address, "neighbour delete " + address + " dev " + device);
        try (DatagramSocket socket = new DatagramSocket()) { // makes the kernel ask for the neighbour
            socket.send(new DatagramPacket(new byte[0], 0, InetAddress.getByName(address), DISCARD_PORT));
        }
        Pause.sleep(PROBE);
        return NEIGHBOUR
                .matcher(ip(address, "neighbour show to " + address + " dev " + device))
                .results()
                .findFirst()
                .map(found -> "the machine with the MAC address " + found.group(1));
    }

    /** Lets the addresses that keepalived has added expire, unless this is repeated. */
    void lease() throws IOException, InterruptedException {
        for (String address : addresses) {
            String preferred = isSix(address) ? "0 nodad" : String.valueOf(LEASE_SECONDS);
            ip(
                    address,
                    "address replace " + alone(address) + " dev " + device + " valid_lft " + LEASE_SECONDS
                            + " preferred_lft " + preferred);
        }
    }

    /** Removes the addresses, if they are still there. */
    void release() throws IOException, InterruptedException {
        for (String address : addresses) {
            attempt(address, "address delete " + alone(address) + " dev " + device);
        }
    }

    /** Tries both sides of a handover with an address for documentation, which no client uses. */
    void rehearse() throws IOException, InterruptedException {
        Link trial = new Link(device, List.of("192.0.2.255"), own.subList(0, 1));
        Greeting former = new Greeting(trial.addresses, trial.own, Greeting.Phase.FINISHING, List.of(), List.of());
        try {
            trial.acceptSilently(true);
            trial.passOn(former, COMMAND);
        } finally {
            trial.acceptSilently(false);
            trial.passOn(former, Duration.ZERO);
        }
    }

    /** Whether this host takes in TCP for the addresses without having them. */
    void acceptSilently(boolean on) throws IOException, InterruptedException {
        for (String address : addresses) {
            String rule =
                    " priority 99 to " + address + " iif " + device + " ipproto 6 lookup " + TABLE + " protocol kernel";
            String route = " local " + address + " dev lo table " + TABLE;
            attempt(address, "rule delete" + rule);
            attempt(address, "route delete" + route);
            if (on) {
                ip(address, "route add" + route);
                ip(address, "rule add" + rule);
            }
        }
    }

    /** Passes the packets of earlier connections to their host; for no time, it ends that. */
    void passOn(Greeting former, Duration time) throws IOException, InterruptedException {
        StringBuilder script = new StringBuilder();
        for (int i = 0; i < former.addresses().size(); i++) {
            String address = former.addresses().get(i);
            String family = isSix(address) ? "ip6" : "ip";
            String table = family + " slipway_edge_" + addresses.get(0).replace('.', '_');
            script.append("add table %1$s\ndelete table %1$s\n".formatted(table));
            if (!time.isZero()) {
                script.append("""
                        table %1$s {
                          set moved { type %3$s; flags timeout; elements = { %4$s timeout %5$ds }; }
                          set begun { type %3$s . inet_service . inet_service
                            flags dynamic,timeout; timeout %5$ds; size 4000000; }
                          chain arriving {
                            type filter hook prerouting priority -310;
                            %2$s daddr @moved tcp flags syn add @begun { %2$s saddr . tcp sport . tcp dport }
                            %2$s daddr @moved %2$s saddr . tcp sport . tcp dport @begun accept
                            %2$s daddr @moved tcp flags & syn == 0 iifname "%7$s" dup to %6$s device "%7$s" drop
                          }
                        }
                        """.formatted(
                                table,
                                family,
                                isSix(address) ? "ipv6_addr" : "ipv4_addr",
                                address,
                                time.toSeconds(),
                                former.own().get(i),
                                device));
            }
        }
        require(List.of("nft", script.toString()));
    }

    private static String ip(String address, String arguments) throws IOException, InterruptedException {
        return require(command(address, arguments));
    }

    private static void attempt(String address, String arguments) throws IOException, InterruptedException {
        var unused = run(command(address, arguments));
    }

    private static List<String> command(String address, String arguments) {
        return List.of(("ip " + (isSix(address) ? "-6 " : "-4 ") + arguments).split(" "));
    }

    private static String require(List<String> command) throws IOException, InterruptedException {
        Subprocess.Result result = run(command);
        if (!result.ok()) {
            throw new IOException(command.get(0) + " has failed: "
                    + result.output().lines().findFirst().orElse(""));
        }
        return result.output().strip();
    }

    private static Subprocess.Result run(List<String> command) throws IOException, InterruptedException {
        List<String> found = new ArrayList<>(command);
        found.set(0, Programs.find(command.get(0)).orElse(command.get(0)));
        return Subprocess.of(found).mergeErrors().timeout(COMMAND).run();
    }
}
