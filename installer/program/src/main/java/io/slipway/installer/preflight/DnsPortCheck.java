package io.slipway.installer.preflight;

import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * With {@code dns: true} the resolver of a host asks port 53 of its address. A daemon that cannot have that port takes
 * another, and the cluster's names would not work. Pure.
 */
public final class DnsPortCheck {
    private static final String CHECK = "port 53";
    private static final String UNKNOWN = "-";
    private static final String ANY = "0.0.0.0";
    private static final String ANY_V6 = "::";
    private static final Pattern LINE = Pattern.compile("([0-9A-F]{8}|[0-9A-F]{32}) (\\S+) (\\S+) (.+)");

    private DnsPortCheck() {}

    /** A process with a socket at port 53. What the host did not tell is {@value #UNKNOWN}. */
    private record Holder(String address, String pid, String unit, String program) {
        String text() {
            return (pid.equals(UNKNOWN)
                            ? "an unknown program"
                            : program + " (pid " + pid + (unit.equals(UNKNOWN) ? ")" : ", " + unit + ")"))
                    + " at " + address;
        }

        boolean mayBeDaemon() {
            return pid.equals(UNKNOWN) || program.equals("java");
        }
    }

    /** @param installed whether a master or agent of this cluster runs there, and so may have the port */
    public static List<Finding> of(HostSpec host, Facts facts, Inventory inventory, boolean installed) {
        boolean wanted = (host.isMaster() && usesPort(inventory.masterSettings()))
                || (host.runsTasks() && usesPort(inventory.agentSettings()));
        if (!inventory.containerDns() || !wanted) {
            return List.of();
        }
        String address = address(host, facts);
        List<Holder> holders = facts.all("dns-socket").stream()
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .map(line -> new Holder(decoded(line.group(1)), line.group(2), line.group(3), line.group(4)))
                .filter(holder -> List.of(address, ANY, ANY_V6).contains(holder.address()))
                .sorted(Comparator.comparing(holder -> holder.address().equals(ANY_V6)))
                .toList();
        String expected = "free at " + address + " for the cluster's DNS";
        Optional<Holder> other = holders.stream()
                .filter(holder -> !(installed && holder.address().equals(address) && holder.mayBeDaemon()))
                .findFirst();
        if (other.isEmpty()) {
            return List.of(new Finding(
                    host.address(),
                    CHECK,
                    Severity.OK,
                    holders.isEmpty() ? "free" : "in use by this cluster",
                    expected,
                    ""));
        }
        boolean certain = !other.get().address().equals(ANY_V6); // /proc does not say whether it includes IPv4
        return List.of(new Finding(
                host.address(),
                CHECK,
                certain ? Severity.ERROR : Severity.WARNING,
                "taken by " + other.get().text(),
                expected,
                (certain ? "" : "unless it listens for IPv6 only, ") + remedy(other.get())));
    }

    /** Whether a daemon with these settings answers where resolvers ask. */
    public static boolean usesPort(Map<String, String> settings) {
        return settings.getOrDefault("dns-port", "53").equals("53") && !"false".equals(settings.get("dns"));
    }

    private static String address(HostSpec host, Facts facts) {
        String prefix = host.address() + " ";
        return facts.detected()
                .or(() -> facts.all("resolved").stream()
                        .filter(line -> line.startsWith(prefix))
                        .map(line -> line.substring(prefix.length()))
                        .findFirst())
                .orElse(host.address());
    }

    /** The kernel prints words of 32 bits, lowest byte first on x86 and Arm. Other IPv6 addresses stay as they are. */
    private static String decoded(String hex) {
        if (hex.equals("0".repeat(32))) {
            return ANY_V6;
        }
        String word = hex.replaceFirst("^0{16}FFFF0000", "");
        return word.length() > 8
                ? hex
                : IntStream.of(6, 4, 2, 0)
                        .mapToObj(at -> String.valueOf(Integer.parseInt(word, at, at + 2, 16)))
                        .collect(Collectors.joining("."));
    }

    private static String remedy(Holder holder) {
        String move = switch (holder.program()) {
            case UNKNOWN -> "find it with 'ss -lntup sport = :53' and let it listen on 127.0.0.1 only";
            case "dnsmasq" -> "give it 'bind-interfaces' and 'listen-address=127.0.0.1' in /etc/dnsmasq.conf";
            case "systemd-resolve" -> "remove DNSStubListenerExtra from /etc/systemd/resolved.conf";
            case "named" -> "give it 'listen-on { 127.0.0.1; };' in its options";
            case "unbound" -> "give it 'interface: 127.0.0.1' in unbound.conf";
            default -> "let it listen on 127.0.0.1 only";
        };
        return move + " and restart it, or stop it"
                + (holder.unit().equals(UNKNOWN) ? "" : " ('systemctl disable --now " + holder.unit() + "')")
                + ", or set 'dns: false' in cluster.yaml";
    }
}
