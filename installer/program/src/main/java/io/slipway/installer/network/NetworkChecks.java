package io.slipway.installer.network;

import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.preflight.DnsPortCheck;
import io.slipway.installer.preflight.Facts;
import io.slipway.installer.preflight.Finding;
import io.slipway.installer.preflight.Severity;
import io.slipway.runtime.text.Cidr;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Judges whether hosts can carry the container network. Pure. */
record NetworkChecks(Inventory inventory, Map<HostSpec, Facts> facts) {
    static final String FIREWALL = "'slipway install firewall HOST --network CIDR' prints the rules";
    private static final List<String> RANGES = List.of("10.200.0.0/14", "10.232.0.0/14", "172.24.0.0/14");

    /** VPNs replace the default route by routes that are wider than this. */
    private static final int WIDEST_ROUTE = 8;

    /** The first range that no host uses; the first of all if there is none. */
    String freeRange(Optional<String> preferred) {
        List<String> all = Stream.concat(preferred.stream(), RANGES.stream()).toList();
        return all.stream()
                .filter(range -> facts.keySet().stream()
                        .allMatch(host -> overlap(host, range).isEmpty()))
                .findFirst()
                .orElse(all.get(0));
    }

    /** A wider route to a gateway, such as 10.0.0.0/8, does not say that these addresses are in use. */
    private Optional<String> overlap(HostSpec host, String range) {
        Cidr wanted = Cidr.read(range).orElseThrow();
        Facts known = of(host);
        return Stream.of(
                        known.all("route").stream(),
                        known.numbers().values().stream().map(address -> address + " (a host)"),
                        Stream.concat(known.all("nameserver").stream(), inventory.resolvers().stream())
                                .map(address -> address + " (a name server)"))
                .flatMap(Function.identity())
                .filter(text -> Cidr.read(text.split(" ", 2)[0])
                        .filter(used -> used.bits() >= (text.contains(" via ") ? wanted.bits() : WIDEST_ROUTE)
                                && used.overlaps(wanted))
                        .isPresent())
                .findFirst();
    }

    Finding range(HostSpec host, String range) {
        return judge(
                host,
                "network range",
                overlap(host, range).map(used -> "overlaps " + used),
                range + " is unused",
                "remove that route, or set network-range to addresses that your site does not use");
    }

    /** @param lacks the output of {@code abilities.sh} */
    List<Finding> agent(HostSpec host, Facts lacks, int port) {
        boolean taken = of(host).all("udp").contains(String.valueOf(port))
                && of(host).all("mtu").stream().noneMatch(device -> device.startsWith("slipvx "));
        return List.of(
                judge(
                        host,
                        "network kernel",
                        none(lacks.all("no-module")),
                        "vxlan, br_netfilter, and wireguard if it is used",
                        lacks.all("no-module").equals(List.of("wireguard"))
                                ? "install the kernel's module or wireguard-go, or set 'network-wireguard: false'"
                                : "install the kernel's modules"),
                judge(
                        host,
                        "network programs",
                        none(lacks.all("no-program"))
                                .filter(any -> of(host).one("package-manager").isEmpty()),
                        "installed, or apt or dnf to install them",
                        "install this system's packages for them"),
                judge(
                        host,
                        "port " + port + "/udp",
                        Optional.of("taken").filter(any -> taken),
                        "free for the tunnel",
                        "find the process with 'ss -lunp' and stop it"));
    }

    private static Optional<String> none(List<String> missing) {
        return missing.stream().map(name -> "no " + name).reduce((one, other) -> one + ", " + other);
    }

    /** Warnings about what keeps containers from the cluster's name servers, which they would need for all names. */
    List<Finding> obstaclesToNames(Map<HostSpec, Facts> lacks) {
        List<Finding> found = new ArrayList<>();
        facts.forEach((host, known) -> {
            found.addAll(DnsPortCheck.of(
                    host,
                    known,
                    inventory.withContainerNames(),
                    !known.all("own-unit").isEmpty()));
            boolean numbered = Cidr.read(host.address()).isPresent()
                    || inventory.ipDetect().isPresent()
                    || known.numbers().containsKey(host.address());
            found.add(judge(
                    host,
                    "address",
                    Optional.of("its name leads to loopback").filter(any -> !numbered),
                    "an address for containers",
                    "correct /etc/hosts there"));
        });
        lacks.forEach((host, lacking) -> found.add(judge(
                host,
                "port 53",
                lacking.one("bridges").map(any -> "the firewall has no rule for bridges"),
                "open to containers",
                FIREWALL)));
        return found.stream()
                .filter(one -> one.severity() != Severity.OK)
                .map(one -> warning(one, "containers get no short names until you set 'dns: true'"))
                .toList();
    }

    private Facts of(HostSpec host) {
        return Objects.requireNonNull(facts.get(host));
    }

    static Finding judge(HostSpec host, String check, Optional<String> fault, String expected, String remedy) {
        return new Finding(
                host.address(),
                check,
                fault.isPresent() ? Severity.ERROR : Severity.OK,
                fault.orElse("yes"),
                expected,
                fault.isPresent() ? remedy : "");
    }

    static Finding warning(Finding one, String consequence) {
        return new Finding(
                one.host(),
                one.check(),
                Severity.WARNING,
                one.found(),
                one.expected(),
                one.remedy() + "; " + consequence);
    }
}
