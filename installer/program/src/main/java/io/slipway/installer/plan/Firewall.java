package io.slipway.installer.plan;

import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.NetworkSettings;
import io.slipway.installer.inventory.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the firewall of a host has to allow and to refuse, and the commands for that. Pure.
 *
 * @param published further ports for everybody, such as {@code 3478/udp} or {@code 8000-8010}
 */
public record Firewall(Inventory inventory, HostSpec host, List<String> published) {
    private static final Pattern PORT_RESOURCE = Pattern.compile("ports(?:\\([^)]*\\))?\\s*:\\s*\\[([^]]*)]");
    private static final List<String> INSIDE = List.of("docker0", "br-+", "podman+", "cni-podman+", "slipvx");
    private static final List<String> PUBLIC = List.of("80", "443");
    private static final String CHAIN = "slipway-ports";

    /** Engines forward published ports before the rules for the host's own ports; the table mangle comes earlier. */
    private static final String PUBLISHED = "-m conntrack --ctstate DNAT --ctdir ORIGINAL -j " + CHAIN;

    /** @param range a number, or two with a dash */
    private record Port(String range, String protocol) {
        static Stream<Port> both(String range) {
            return Stream.of(new Port(range, "tcp"), new Port(range, "udp"));
        }

        static Port of(String text) {
            String[] parts = text.split("/", 2);
            return new Port(parts[0], parts.length == 2 ? parts[1] : "tcp");
        }

        String text() {
            return range + "/" + protocol;
        }

        String withColon() {
            return range.replace('-', ':');
        }
    }

    /** One sentence for a finding. */
    public String advice() {
        return "allow "
                + fromHosts().stream().map(Port::text).collect(Collectors.joining(", "))
                + (hasVrrp() ? " and IP protocol 112 (VRRP)" : "") + " from the cluster"
                + (host.runsTasks()
                        ? " and from the bridges of containers, whose host ports are open to all"
                                + " until a rule closes them"
                        : "")
                + "; 'slipway install firewall " + host.address() + " --network CIDR' prints the commands";
    }

    private boolean hasVrrp() {
        return (host.isMaster() && inventory.mastersAddress().isPresent())
                || (inventory.haproxy() && inventory.edgeHosts().contains(host));
    }

    private List<Port> ports() {
        List<Port> ports = new ArrayList<>();
        if (host.isMaster()) {
            ports.add(new Port(String.valueOf(inventory.ports().frontDoor()), "tcp"));
            ports.add(new Port(String.valueOf(inventory.ports().log()), "tcp"));
            Stream.of(inventory.masterSettings().getOrDefault("extra-ports", "").split("\\D+", -1))
                    .filter(port -> !port.matches("0*"))
                    .forEach(port -> ports.add(new Port(port, "tcp")));
        }
        if (host.runsTasks()) {
            ports.add(new Port(String.valueOf(inventory.ports().agent()), "tcp"));
            ports.addAll(ofTasks());
        }
        Port.both("53").forEach(ports::add);
        return ports;
    }

    private List<Port> ofTasks() {
        String resources = inventory
                .agentSettings()
                .getOrDefault("resources", host.resources().orElse(""));
        List<String> ranges = PORT_RESOURCE
                .matcher(resources)
                .results()
                .flatMap(found -> Stream.of(found.group(1).replaceAll("\\s", "").split(",", -1)))
                .filter(range -> range.matches("[0-9]+(-[0-9]+)?"))
                .map(range -> range.replaceFirst("^([0-9]+)-\\1$", "$1"))
                .toList();
        return (ranges.isEmpty() ? Stream.of("31000-32000") : ranges.stream())
                .flatMap(Port::both)
                .toList();
    }

    /** Both ports, also while the network is off, so that an admin can switch it without new rules. */
    private List<Port> tunnel() {
        return host.runsTasks()
                ? List.of(new Port(NetworkSettings.WIREGUARD_PORT + "-" + NetworkSettings.VXLAN_PORT, "udp"))
                : List.of();
    }

    private List<Port> fromHosts() {
        return Stream.concat(ports().stream(), tunnel().stream()).toList();
    }

    private List<Port> open() {
        return Stream.concat(host.is(Role.PUBLIC_AGENT) ? PUBLIC.stream() : Stream.empty(), published.stream())
                .map(Port::of)
                .distinct()
                .toList();
    }

    /**
     * A shell script for ufw or firewalld, whichever the host has. It can be repeated.
     *
     * @param networks of the cluster's hosts
     */
    public String script(List<String> networks) {
        return """
        #!/bin/sh
        # Firewall rules for %s. Run this there as root.
        set -e
        if firewall-cmd --state >/dev/null 2>&1; then
          %s
        elif command -v ufw >/dev/null; then
          %s
        else
          echo 'this host has neither ufw nor a running firewalld' >&2
          exit 1
        fi""".formatted(
                        host.address(), String.join("\n  ", firewalld(networks)), String.join("\n  ", ufw(networks)));
    }

    private List<String> ufw(List<String> networks) {
        List<String> sources = new ArrayList<>();
        networks.forEach(network -> sources.add("from " + network));
        if (host.runsTasks()) {
            INSIDE.forEach(bridge -> sources.add("in on " + bridge));
        }
        List<String> lines = new ArrayList<>();
        lines.add("for source in '" + String.join("' '", sources) + "'; do");
        ports().forEach(port ->
                lines.add("  ufw allow $source to any port " + port.withColon() + " proto " + port.protocol()));
        lines.add("done");
        open().forEach(port -> lines.add("ufw allow " + port.withColon() + "/" + port.protocol()));
        tunnel().forEach(port -> networks.forEach(
                network -> lines.add("ufw allow from " + network + " to any port " + port.withColon() + " proto udp")));
        if (host.runsTasks()) {
            lines.add("ufw route allow in on slipvx out on br-slipway");
            lines.add("sed -i '/^# BEGIN slipway/,/^# END slipway/d' /etc/ufw/after.rules");
            lines.add("printf '%s\\n' '# BEGIN slipway' '*mangle' ':" + CHAIN + " - [0:0]' \\");
            lines.add("  '-A FORWARD " + PUBLISHED + "' \\");
            guard(networks).forEach(rule -> lines.add("  '-A " + CHAIN + " " + rule + "' \\"));
            lines.add("  COMMIT '# END slipway' >>/etc/ufw/after.rules");
        }
        if (hasVrrp()) { // older versions of ufw have no word for it
            lines.add("sed -i '/^# BEGIN VRRP of slipway/,/^# END VRRP/d' /etc/ufw/after.rules");
            lines.add("printf '%s\\n' '# BEGIN VRRP of slipway' '*filter' \\");
            networks.forEach(network -> lines.add("  '-A ufw-after-input -s " + network + " -p 112 -j ACCEPT' \\"));
            lines.add("  COMMIT '# END VRRP' >>/etc/ufw/after.rules");
        }
        lines.add("ufw reload");
        return lines;
    }

    /** Docker and Podman put their bridges into zones that accept everything. */
    private List<String> firewalld(List<String> networks) {
        String command = "firewall-cmd -q --permanent ";
        List<String> lines = new ArrayList<>();
        lines.add("for zone in $({ firewall-cmd --get-default-zone; firewall-cmd --get-active-zones; } |"
                + " grep -o '^[^ ]*' | grep -vxE 'docker|slipway' | sort -u); do");
        for (String network : networks) {
            fromHosts()
                    .forEach(port -> lines.add(
                            "  " + command + "--zone=$zone --add-rich-rule='rule family=ipv4 source address=" + network
                                    + " port port=" + port.range() + " protocol=" + port.protocol() + " accept'"));
            if (hasVrrp()) {
                lines.add("  " + command + "--zone=$zone --add-rich-rule='rule family=ipv4 source address=" + network
                        + " protocol value=112 accept'");
            }
        }
        open().forEach(port -> lines.add("  " + command + "--zone=$zone --add-port=" + port.text()));
        lines.add("done");
        if (host.runsTasks()) {
            lines.addAll(tunnelZone(command));
            lines.add(command + "--direct --add-chain ipv4 mangle " + CHAIN);
            lines.add(command + "--direct --remove-rules ipv4 mangle " + CHAIN);
            List<String> rules = guard(networks);
            for (int i = 0; i < rules.size(); i++) {
                lines.add(command + "--direct --add-rule ipv4 mangle " + CHAIN + " " + i + " " + rules.get(i));
            }
            lines.add(command + "--direct --add-rule ipv4 mangle FORWARD 0 " + PUBLISHED);
        }
        lines.add("firewall-cmd --reload");
        return lines;
    }

    /** The tunnel leads to containers, and to the cluster's ports of this host. Policies exist since firewalld 0.9. */
    private List<String> tunnelZone(String command) {
        String zone = command + "--zone=slipway ";
        String policy = "  " + command + "--policy=slipway-tunnel ";
        return List.of(
                "firewall-cmd --permanent --info-zone=slipway >/dev/null 2>&1 || " + command + "--new-zone=slipway",
                zone + "--add-interface=slipvx --add-interface=slipwg",
                zone
                        + Stream.concat(fromHosts().stream(), open().stream())
                                .map(port -> "--add-port=" + port.text())
                                .collect(Collectors.joining(" ")),
                "if policies=$(firewall-cmd --permanent --get-policies 2>/dev/null); then",
                "  echo \"$policies\" | grep -q slipway-tunnel || " + command + "--new-policy=slipway-tunnel",
                policy + "--add-ingress-zone=slipway",
                policy + "--add-egress-zone=ANY",
                policy + "--set-target=ACCEPT",
                "else",
                "  " + zone + "--set-target=ACCEPT",
                "fi");
    }

    /** Rules of iptables that keep outsiders from the host ports of containers. */
    private List<String> guard(List<String> networks) {
        List<String> rules = new ArrayList<>();
        networks.forEach(network -> rules.add("-s " + network + " -j RETURN"));
        INSIDE.forEach(bridge -> rules.add("-i " + bridge + " -j RETURN"));
        open().forEach(port -> rules.add(
                "-p " + port.protocol() + " -m conntrack --ctorigdstport " + port.withColon() + " -j RETURN"));
        ofTasks()
                .forEach(port -> rules.add(
                        "-p " + port.protocol() + " -m conntrack --ctorigdstport " + port.withColon() + " -j DROP"));
        return rules;
    }
}
