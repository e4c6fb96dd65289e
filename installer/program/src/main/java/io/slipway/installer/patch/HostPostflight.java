package io.slipway.installer.patch;

import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.plan.Node;
import io.slipway.installer.preflight.Facts;
import io.slipway.installer.preflight.Finding;
import io.slipway.installer.preflight.Severity;
import io.slipway.installer.rollout.KnownAddresses;
import io.slipway.installer.rollout.MasterReplacement;
import io.slipway.installer.rollout.Postflight;
import io.slipway.installer.rollout.RolloutException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The postflight of a patched host, in two parts, because a drained agent starts no test app. Blocks. */
record HostPostflight(MasterReplacement.Setting setting, PatchOrder order, PatchedCluster cluster, HostSpec host) {
    /** How long failed checks are repeated: other services of the host may still be starting. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** @throws RolloutException if its tasks could not look up the cluster's names */
    void beforeActivation() {
        if (order.postflight() && setting.inventory().dns()) {
            pass(Postflight::checkNames);
        }
    }

    /** @throws RolloutException if a task does not start there, or is not reached */
    void afterActivation() {
        if (!order.postflight()) {
            return;
        }
        if (cluster.ask(host, client -> cluster.agent(client, host))
                .map(Postflight::hasRoom)
                .orElse(true)) {
            pass(Postflight::checkTasks);
        } else {
            cluster.note(host, "warning: it has no room for the test app of postflight");
        }
    }

    private void pass(BiFunction<Postflight, Node, List<Finding>> checks) {
        cluster.note(host, "postflight");
        try {
            cluster.await(
                    host, "postflight", Collections.min(List.of(PATIENCE, order.waitLimit())), () -> errors(checks));
        } catch (RolloutException e) {
            throw new RolloutException(e.getMessage() + "\nTo accept the host as it is, use --no-postflight.");
        }
    }

    private Optional<String> errors(BiFunction<Postflight, Node, List<Finding>> checks) {
        List<Node> nodes = Stream.concat(Stream.of(host), witness().stream())
                .map(this::node)
                .toList();
        List<Finding> findings = checks.apply(
                new Postflight(
                        setting.fleet(),
                        setting.inventory(),
                        setting.cluster(),
                        nodes,
                        setting.clock(),
                        text -> cluster.note(host, text)),
                nodes.get(0));
        texts(findings, Severity.WARNING).forEach(text -> cluster.note(host, "warning: " + text));
        return texts(findings, Severity.ERROR).reduce((one, other) -> one + "\n" + other);
    }

    /** Another host that works, to check the way through the firewall. Faults of the rest do not stop a patch. */
    private Optional<HostSpec> witness() {
        return setting.inventory().masters().stream()
                .filter(master -> !master.equals(host))
                .filter(master -> setting.cluster()
                        .missing(KnownAddresses.node(setting.state(), master))
                        .isEmpty())
                .findFirst();
    }

    /** With the Java that it has now: the patch may have moved it. */
    private Node node(HostSpec spec) {
        Facts facts = setting.fleet()
                .on(spec, (same, open) -> Facts.of(open, setting.inventory(), setting.clock()))
                .orThrow();
        return new Node(
                spec,
                cluster.address(spec),
                facts.javaHomes().stream().findFirst().orElse(""));
    }

    private static Stream<String> texts(List<Finding> findings, Severity severity) {
        return findings.stream()
                .filter(one -> one.severity() == severity)
                .map(one -> one.check() + " on " + one.host() + ": " + one.found() + "; " + one.remedy());
    }
}
