package io.slipway.installer.rollout;

import io.slipway.installer.host.Host;
import io.slipway.installer.host.Result;
import io.slipway.installer.host.Shell;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.plan.Node;
import io.slipway.installer.preflight.Finding;
import io.slipway.installer.preflight.Probes;
import io.slipway.installer.preflight.Severity;
import io.slipway.installer.probe.Probe;
import io.slipway.runtime.text.ShellQuote;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Checks what a firewall cuts although hosts reach each other's tasks: DNS, and the way from a container to the ports
 * of its own host, which virtual IPs take too.
 *
 * @param nodes all reachable hosts
 * @param pages the URL of the test app, by the address of its agent
 */
record NetworkPaths(Inventory inventory, List<Node> nodes, Map<String, String> pages) {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    /** Blocks. */
    List<Finding> from(Node node, Host host) {
        List<String> servers = nodes.stream()
                .filter(one -> inventory.containerDns()
                        && (one.equals(node) || (inventory.dns() && one.spec().isMaster())))
                .map(one -> "dns:" + one.address() + "/leader.mesos")
                .toList();
        List<String> places = new ArrayList<>();
        String own = pages.get(node.address());
        if (own != null) {
            places.add(own);
            pages.values().stream().filter(page -> !page.equals(own)).limit(1).forEach(places::add);
            places.addAll(servers);
        }
        if (!inventory.dns() && places.isEmpty()) {
            return List.of();
        }
        String folder = ShellQuote.always(Probes.place(host, inventory.clusterName(), Probe.class));
        Result result = host.run(
                "probe=" + folder + "\ntrap 'rm -rf \"$probe\"' EXIT\n"
                        + "reach() { prefix=$1; shift; $prefix " + Postflight.java(node) + " -cp \"$probe\" "
                        + Probe.class.getName() + " reach \"$@\"; }\n"
                        + "from_host=" + ShellQuote.always(inventory.dns() ? String.join(" ", servers) : "")
                        + "\nfrom_container="
                        + ShellQuote.always(String.join(" ", places)) + "\n"
                        + Shell.script(NetworkPaths.class, "paths.sh"),
                LIMIT);
        return findings(node.spec(), result.ok() ? result.out() : "skipped " + result.text());
    }

    /** An engine that the installer was not asked for may not be meant for tasks. */
    private List<Finding> findings(HostSpec host, String output) {
        List<Finding> findings = new ArrayList<>();
        judge(host, "name servers reachable", lines(output, "host "), Severity.ERROR)
                .ifPresent(findings::add);
        judge(
                        host,
                        "from a container",
                        lines(output, "container "),
                        inventory.docker().isPresent() ? Severity.ERROR : Severity.WARNING)
                .ifPresent(findings::add);
        lines(output, "resolver ").forEach(answer -> findings.add(resolver(host, answer)));
        lines(output, "skipped ")
                .forEach(why -> findings.add(new Finding(
                        host.address(),
                        "from a container",
                        Severity.WARNING,
                        "skipped: " + why,
                        "a container on the engine's bridge",
                        "check the engine there")));
        return findings;
    }

    private static Finding resolver(HostSpec host, String answer) {
        boolean ok = answer.equals("ok");
        return new Finding(
                host.address(),
                "names resolve",
                ok ? Severity.OK : Severity.ERROR,
                ok ? "yes" : answer,
                "programs find the cluster's names",
                ok
                        ? ""
                        : "'slipway install deploy' sets the resolver up again;"
                                + " the hosts in /etc/nsswitch.conf need dns");
    }

    private Optional<Finding> judge(HostSpec host, String check, List<String> answers, Severity otherwise) {
        if (answers.isEmpty()) {
            return Optional.empty();
        }
        String bad =
                answers.stream().filter(line -> !line.endsWith(" ok")).sorted().collect(Collectors.joining("; "));
        return Optional.of(
                bad.isEmpty()
                        ? new Finding(host.address(), check, Severity.OK, "yes", "all respond", "")
                        : new Finding(
                                host.address(),
                                check,
                                otherwise,
                                bad,
                                "all respond",
                                "open the firewall of the host that does not respond:"
                                        + " 'slipway install firewall HOST --network CIDR' prints the commands"));
    }

    private static List<String> lines(String output, String prefix) {
        return output.lines()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }
}
