package io.slipway.topology.network.kernel;

import io.slipway.topology.network.plan.NetworkSettings;
import io.slipway.topology.network.plan.Peer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the devices, routes and settings of an agent with what they should be, and writes a shell script for the
 * difference. What is right stays untouched, so a repair interrupts nothing.
 */
public final class Devices {
    /** The UDP port of the tunnel. Also the number of the routing table that leads into it, and of its rule. */
    public static final int VXLAN_PORT = 4799;
    /** The same for WireGuard. */
    public static final int WIREGUARD_PORT = 4798;
    /** The filter answers datagrams to this port at the tunnel's address with an error, which a probe awaits. */
    public static final int PROBE_PORT = 9;
    /** The name of the VXLAN device. */
    public static final String TUNNEL = "slipvx";

    static final String WIREGUARD = "slipwg";

    private static final String FORWARD = "FORWARD -m connmark --mark " + bit(Marks.INSIDE) + " -j ACCEPT";

    /** Prints what {@link #changes} reads. */
    public static final String LISTING = """
            exec 2>/dev/null
            printf '%s\\n' 'link show dev slipvx' 'link show dev slipwg' | ip -o -force -batch -
            printf '%s\\n' 'route show table all' 'neigh show nud permanent' 'rule show' | ip -4 -o -force -batch -
            bridge fdb show dev slipvx
            cd /proc/sys/net
            grep -H . ipv4/ip_forward bridge/bridge-nf-call-ip*tables ipv4/conf/slip??/rp_filter
            [ ! -d ipv4/conf/slipwg ] || wg show slipwg allowed-ips
            ! command -v iptables >/dev/null || iptables -w 5 -S FORWARD
            exit 0
            """;

    /**
     * Follows the start of a container; it takes the subnet in {@code $2} and the node's address in {@code $3}. It lets
     * each container be its own backend, and makes the node's UDP servers answer from the address that was asked.
     */
    public static final String BRIDGE = """
            ip route change "$2" dev br-slipway proto kernel src "$3" || true
            ip -o -d link show master br-slipway 2>/dev/null |
              sed -n 's/^[0-9]*: \\([^:@]*\\).* hairpin off .*/link set \\1 type bridge_slave hairpin on/p' |
              ip -force -batch - || true
            """;

    /** Removes all that {@link #changes} adds. The settings of the kernel stay, because engines need them too. */
    public static final String REMOVAL = """
            exec 2>/dev/null
            ip link delete slipvx
            ip link delete slipwg
            for table in 4798 4799; do ip rule delete pref $table lookup $table; ip route flush table $table; done
            ip route flush type unreachable metric 4799
            while iptables -w 5 -D %s; do :; done
            exit 0
            """.formatted(FORWARD);

    private static final Pattern ROUTE =
            Pattern.compile("(?m)^\\S+ via \\S+ dev slipvx( table 4799)?|^unreachable \\S+ metric 4799");
    private static final Pattern NEIGHBOUR = Pattern.compile("(?m)^\\S+ dev slipvx lladdr \\S+");
    private static final Pattern STATION = Pattern.compile("(?m)^02:53:\\S+ dst \\S+");
    private static final Pattern KEY = Pattern.compile("(?m)^\\S{43}=\\t\\S+");

    private final Site site;
    private final NetworkSettings settings;
    private final String listing;
    private final List<String> script = new ArrayList<>();

    private Devices(Site site, String listing) {
        this.site = site;
        this.settings = site.plan().settings();
        this.listing = listing;
    }

    /**
     * Returns the commands for the tunnel; none if all is right. They find the file of the private key in {@code $1}.
     */
    public static List<String> changes(Site site, String listing) {
        Devices devices = new Devices(site, listing);
        devices.wireguard();
        devices.tunnel();
        return devices.script;
    }

    /** Returns the commands for what engines and firewalls change in their ordinary work. */
    public static List<String> forContainers(Site site, String listing) {
        Devices devices = new Devices(site, listing);
        if (site.hasContainers()) {
            devices.forwarding();
        }
        return devices.script;
    }

    /** Returns the command that creates a device of WireGuard. A pipe for its errors would stay open in the daemon. */
    public static String addWireguard(String name) {
        return """
            ip link add %1$s type wireguard 2>/dev/null || (
              program=$(command -v wireguard-go || command -v wireguard) ||
                { echo 'its kernel has no WireGuard; install wireguard-go' >&2; exit 1; }
              errors=$(mktemp); trap 'rm -f "$errors"' EXIT
              setsid -w "$program" %1$s </dev/null >"$errors" 2>&1 || { tail -n 1 "$errors" >&2; exit 1; }
            )""".formatted(name);
    }

    private static String bit(int mark) {
        return Marks.hex(mark) + "/" + Marks.hex(mark);
    }

    private static String mac(Peer peer) {
        return "02:53:"
                + HexFormat.ofDelimiter(":")
                        .formatHex(ByteBuffer.allocate(4)
                                .putInt((int) peer.subnet().first())
                                .array());
    }

    private boolean has(String pattern) {
        return Pattern.compile(pattern, Pattern.MULTILINE).matcher(listing).find();
    }

    private void unless(String pattern, String command) {
        if (!has(pattern)) {
            script.add(command);
        }
    }

    private void setting(String file, int value) {
        unless("^" + file + ":" + value, "echo " + value + " >/proc/sys/net/" + file);
    }

    /** Packets from the hosts' addresses arrive on it, although the main table has another route to those. */
    private void device(String name, int mtu) {
        unless(": " + name + ": <[^>]*\\bUP\\b[^>]*> mtu " + mtu + " ", "ip link set " + name + " mtu " + mtu + " up");
        setting("ipv4/conf/" + name + "/rp_filter", 2);
    }

    /** Without the protocol, systemd-networkd removes the rule. */
    private void rule(int table, int mark) {
        unless(
                "^" + table + ":.*fwmark " + bit(mark),
                "ip rule add pref " + table + " fwmark " + bit(mark) + " lookup " + table + " protocol kernel");
    }

    private void tunnel() {
        Peer self = site.self();
        if (has(": slipvx: ") && !has(": slipvx: .*" + mac(self) + ".* alias " + Pattern.quote(self.address()) + "$")) {
            script.add("ip link delete slipvx"); // its address has changed; the next round creates it
            return;
        }
        unless(
                ": slipvx: ",
                "ip link add slipvx address " + mac(self) + " type vxlan id 1 gbp nolearning local " + self.address()
                        + " dstport " + VXLAN_PORT + "; ip link set slipvx alias " + self.address());
        device(TUNNEL, settings.innerMtu());
        unless(
                "^local " + Pattern.quote(self.tunnel()) + " dev slipvx",
                "ip address replace " + self.tunnel() + "/32 dev slipvx");
        List<Peer> peers = site.others();
        batch(
                "bridge",
                differences(
                        STATION,
                        peers.stream().map(peer -> mac(peer) + " dst " + peer.address()),
                        old -> "fdb delete " + old + " dev slipvx",
                        added -> "fdb replace " + added + " dev slipvx"));
        batch(
                "ip",
                differences(
                        NEIGHBOUR,
                        peers.stream().map(peer -> peer.tunnel() + " dev slipvx lladdr " + mac(peer)),
                        old -> "neigh delete " + old,
                        added -> "neigh replace " + added));
        Stream<String> routes = peers.stream()
                .flatMap(peer -> Stream.of(
                        peer.subnet() + " via " + peer.tunnel() + " dev slipvx",
                        peer.address() + " via " + peer.tunnel() + " dev slipvx table " + VXLAN_PORT));
        batch(
                "ip",
                differences(
                        ROUTE,
                        Stream.concat(routes, Stream.of("unreachable " + settings.range() + " metric " + VXLAN_PORT)),
                        old -> "route delete " + old,
                        added -> "route replace " + added + (added.contains(" via ") ? " onlink" : "")));
        rule(VXLAN_PORT, Marks.DETOUR);
    }

    /** While its device is missing, the tunnel's packets have no route, so none leaves unencrypted. */
    private void wireguard() {
        if (!settings.wireguard()) {
            if (has("^4798:.*lookup 4798")) {
                script.add("ip rule delete pref 4798 lookup 4798; ip route"
                        + " flush table 4798; ip link delete slipwg || true");
            }
            return;
        }
        unless("^unreachable default table 4798", "ip route replace unreachable default table 4798 metric 1");
        rule(WIREGUARD_PORT, Marks.WRAPPED);
        unless(": slipwg: ", addWireguard(WIREGUARD));
        List<String> peers = differences(
                KEY,
                site.others().stream().map(peer -> peer.key() + "\t" + peer.address() + "/32"),
                old -> "peer " + old.split("\t", 2)[0] + " remove",
                added ->
                        added.replaceFirst("(.*)\t(.*)/32", "peer $1 allowed-ips $2/32 endpoint $2:" + WIREGUARD_PORT));
        if (!peers.isEmpty()) {
            script.add("head -n 1 \"$1\" | wg set slipwg listen-port " + WIREGUARD_PORT + " private-key /dev/stdin "
                    + String.join(" ", peers));
        }
        device(WIREGUARD, settings.outerMtu());
        unless("^local \\S+ dev slipwg", "ip address replace " + site.self().tunnel() + "/32 dev slipwg");
        unless("^default dev slipwg table 4798", "ip route replace default dev slipwg table 4798");
    }

    private void forwarding() {
        setting("ipv4/ip_forward", 1);
        unless("^bridge/", "modprobe br_netfilter");
        setting("bridge/bridge-nf-call-iptables", 1);
        setting("bridge/bridge-nf-call-ip6tables", 1);
        // Docker drops what comes from other devices, and puts its rules first at each start.
        List<String> rules =
                listing.lines().filter(line -> line.startsWith("-A FORWARD")).toList();
        int own = rules.indexOf("-A " + FORWARD);
        if (has("^-P FORWARD")
                && (own < 0 || rules.subList(0, own).stream().anyMatch(rule -> rule.contains("DOCKER")))) {
            script.add("printf '%s\\n' '*filter' " + (own < 0 ? "" : "'-D " + FORWARD + "' ") + "'-I " + FORWARD
                    + "' COMMIT | iptables-restore -w 5 --noflush");
        }
    }

    private List<String> differences(
            Pattern form, Stream<String> wanted, UnaryOperator<String> remove, UnaryOperator<String> add) {
        Set<String> present =
                form.matcher(listing).results().map(MatchResult::group).collect(Collectors.toCollection(TreeSet::new));
        Set<String> all = wanted.collect(Collectors.toCollection(TreeSet::new));
        return Stream.concat(
                        present.stream().filter(one -> !all.contains(one)).map(remove),
                        all.stream().filter(one -> !present.contains(one)).map(add))
                .toList();
    }

    private void batch(String program, List<String> commands) {
        if (!commands.isEmpty()) {
            script.add(program + " -force -batch - <<END\n" + String.join("\n", commands) + "\nEND");
        }
    }
}
