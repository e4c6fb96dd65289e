package io.slipway.installer.machines;

import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.Role;
import io.slipway.installer.plan.DesiredState;
import io.slipway.installer.plan.Item;
import io.slipway.installer.plan.Layout;
import io.slipway.installer.plan.Node;
import io.slipway.installer.plan.Planner;
import io.slipway.installer.plan.Secrets;
import io.slipway.installer.plan.Step;
import io.slipway.installer.preflight.Facts;
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.steps.HostSteps;
import io.slipway.installer.steps.NetworkStep;
import io.slipway.installer.steps.PostgresqlStep;
import io.slipway.installer.steps.ProgramStep;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Makes the machine that this process runs on an agent, with the steps that the installer runs by SSH. It can be
 * repeated until the agent has its certificate.
 *
 * @param root folder to use instead of {@code /}, for tests; empty for the machine itself
 * @param progress gets progress messages and warnings
 */
public record SelfInstall(JoinOrder order, ReleaseArchive release, Host host, String root, Consumer<String> progress) {
    /**
     * Returns the address of the agent, which runs and has been admitted.
     *
     * @throws HostException if a step fails
     */
    public String run(Clock clock) {
        Facts facts = Facts.of(host, order.inventory(List.of()), clock);
        checkFresh(facts);
        HostSpec spec = spec(order.hosts().ipDetect().isPresent() ? facts.address(spec("")) : addressTowardsMasters());
        Inventory inventory = order.inventory(List.of(spec));
        Node node = new Node(
                spec, spec.address(), facts.javaHome(inventory, release.id().java()));
        Duration timeout = inventory.ssh().commandTimeout();
        HostSteps steps = new HostSteps(host, root, timeout);
        List<Item> items = items(inventory, node, facts);
        List<Step> plan = Planner.steps(order.clusterId(), items, steps.observe(items));

        providePrograms(inventory, timeout);
        if (plan.stream().anyMatch(step -> step.item().kind() == Item.Kind.RELEASE)) {
            steps.sendArchive(release.file(), release.id().archive(), (sent, all) -> {});
        }
        HostSteps.batches(plan).forEach(batch -> steps.perform(batch, step -> progress.accept(step.text())));
        return node.address();
    }

    private void checkFresh(Facts facts) {
        Optional<String> other = facts.installed().filter(id -> !id.equals(order.clusterId()));
        if (other.isPresent()
                || Stream.of(Layout.AGENT_CERTIFICATE, Layout.settings("master"))
                        .anyMatch(file -> Files.exists(Path.of(root + file)))) {
            throw new HostException(
                    HostException.Kind.FAILED,
                    "this machine is a node of the cluster " + other.orElse(order.clusterId())
                            + " already, and was not changed",
                    "use the file for new machines only, from an image that was not made of a node");
        }
    }

    private HostSpec spec(String address) {
        return new HostSpec(
                address,
                Set.of(order.grant().isPublic() ? Role.PUBLIC_AGENT : Role.AGENT),
                Optional.empty(),
                OptionalInt.empty(),
                order.grant().attributes(),
                Optional.empty(),
                0);
    }

    /** Connecting a datagram socket sends nothing: it only asks the kernel for the route. */
    private String addressTowardsMasters() {
        List<String> problems = new ArrayList<>();
        for (String master : order.masters()) {
            try (DatagramSocket socket = new DatagramSocket()) {
                socket.connect(
                        InetAddress.getByName(master), order.hosts().ports().frontDoor());
                return socket.getLocalAddress().getHostAddress();
            } catch (IOException | java.io.UncheckedIOException e) {
                problems.add(master + ": " + e.getMessage());
            }
        }
        throw new HostException(
                HostException.Kind.UNREACHABLE,
                "this machine has no route to a master (" + String.join("; ", problems) + ")",
                "start it in a network of the cluster");
    }

    private List<Item> items(Inventory inventory, Node node, Facts facts) {
        List<Node> masters = inventory.masters().stream()
                .map(master -> new Node(master, master.address(), ""))
                .toList();
        Secrets secrets = new Secrets(
                order.clusterId(),
                "",
                Optional.of(new Secrets.Tls(order.authorities(), Map.of(), "", Optional.empty())));
        List<Item> items = new ArrayList<>(
                new DesiredState(inventory, masters, release.id(), secrets, Set.of(), facts.numbers()).on(node));
        // Right before the service, which is last.
        items.add(
                items.size() - 1,
                new Item.TextFile(
                        Layout.JOIN_TOKEN, "root", "600", order.grant().token() + "\n", true, true));
        return items;
    }

    private void providePrograms(Inventory inventory, Duration timeout) {
        Map<String, String> proxy = inventory.proxyVariables(List.of());
        order.tunnel()
                .map(tunnel -> new NetworkStep(timeout, proxy, tunnel == JoinOrder.Tunnel.WIREGUARD).provide(host))
                .filter(programs -> !programs.isEmpty())
                .ifPresent(programs -> progress.accept("installed " + String.join(", ", programs)));
        try {
            if (order.restic()) {
                new ProgramStep(root, timeout, proxy, "")
                        .provide(host, ProgramStep.Program.RESTIC)
                        .ifPresent(source -> progress.accept("installed restic from " + source));
            }
        } catch (HostException e) {
            progress.accept("warning: volumes on this machine cannot be backed up; add restic 0.14 to its image");
        }
        try {
            if (inventory.postgresql()) {
                new PostgresqlStep(root, timeout, proxy)
                        .provide(host)
                        .ifPresent(packages -> progress.accept("installed " + packages));
            }
        } catch (HostException e) {
            progress.accept("warning: this machine cannot run PostgreSQL: " + e.found());
        }
    }
}
