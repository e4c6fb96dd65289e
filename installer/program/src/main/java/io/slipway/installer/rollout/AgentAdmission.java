package io.slipway.installer.rollout;

import io.slipway.client.SlipwayClient;
import io.slipway.http.tls.CertificateNames;
import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.fleet.Outcome;
import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.Result;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.plan.Item;
import io.slipway.installer.plan.Layout;
import io.slipway.installer.plan.Node;
import io.slipway.installer.plan.Reason;
import io.slipway.installer.plan.Step;
import io.slipway.runtime.pem.Pem;
import io.slipway.runtime.time.Clock;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** Creates join tokens for agents without a certificate, right before they start. */
final class AgentAdmission {
    private static final String LIFE = "1h";
    private static final Duration LOOK = Duration.ofSeconds(30);

    /** How long to wait for masters that are restarting. */
    private static final Duration TOKEN_LIMIT = Duration.ofMinutes(1);

    private final Fleet fleet;
    private final SlipwayClient masters;
    private final Clock clock;

    /** @param masters client of an admin */
    AgentAdmission(Fleet fleet, SlipwayClient masters, Clock clock) {
        this.fleet = fleet;
        this.masters = masters;
        this.clock = clock;
    }

    /**
     * A step for each agent that needs a token, which writes the token to the host.
     *
     * @param failed called for agents that could not be checked
     */
    Map<Node, Step> tokens(Collection<Node> agents, Instant now, BiConsumer<HostSpec, HostException> failed) {
        Map<HostSpec, Node> bySpec = new LinkedHashMap<>();
        agents.forEach(agent -> bySpec.put(agent.spec(), agent));
        Map<Node, Step> steps = new LinkedHashMap<>();
        fleet.onAll(bySpec.keySet(), (spec, host) -> {
                    String address = Objects.requireNonNull(bySpec.get(spec)).address();
                    return reason(host, address, now);
                })
                .forEach((spec, outcome) -> {
                    Node agent = Objects.requireNonNull(bySpec.get(spec));
                    outcome.failure().ifPresent(failure -> failed.accept(spec, failure));
                    outcome.value()
                            .flatMap(reason -> reason)
                            .ifPresent(reason -> steps.put(agent, step(agent, reason)));
                });
        return steps;
    }

    /** If a response is lost, another token is created; both expire within an hour. */
    private Step step(Node agent, String reason) {
        List<String> tokens = new ArrayList<>();
        Poller.until(clock, TOKEN_LIMIT, "a join token for " + agent.address(), () -> {
            tokens.add(masters.joinTokens()
                    .create(Optional.of(agent.address()), LIFE)
                    .token());
            return Optional.empty();
        });
        return new Step(
                new Item.TextFile(Layout.JOIN_TOKEN, "root", "600", tokens.get(0) + "\n", true, true),
                new Reason(Reason.Kind.MISSING, reason));
    }

    /** Deletes an invalid certificate: the agent would refuse to start instead of requesting a new one. */
    private static Optional<String> reason(Host host, String address, Instant now) {
        String certificate = certificate(host);
        Optional<String> reason = reason(certificate, address, now);
        if (reason.isPresent() && !certificate.isBlank()) {
            discard(host, "");
        }
        return reason;
    }

    private static String certificate(Host host) {
        return host.run("cat " + Layout.AGENT_CERTIFICATE + " 2>/dev/null; true", LOOK)
                .out();
    }

    /** @param before a command to run first */
    private static void discard(Host host, String before) {
        Result removed = host.run(before + "rm -f " + Layout.AGENT_CERTIFICATE, LOOK);
        if (!removed.ok()) {
            throw new HostException(
                    HostException.Kind.FAILED,
                    "cannot delete " + Layout.AGENT_CERTIFICATE + ": " + removed.text(),
                    "delete it manually");
        }
    }

    /**
     * Stops agents that were removed from the cluster and are added again, and deletes their revoked certificates.
     * Their tasks are stopped when they join again. It does the same for agents whose certificate has expired while
     * they ran, and for machines that used a reusable token and are now in {@code cluster.yaml}; these keep their
     * tasks.
     *
     * @return whether there were any
     */
    boolean stopRemoved(Collection<Node> agents, BiConsumer<HostSpec, HostException> failed) {
        Set<String> revoked = new HashSet<>();
        Poller.until(clock, TOKEN_LIMIT, "the list of removed agents", () -> {
            revoked.addAll(masters.nodes().revokedKeys());
            masters.joinTokens().machines().forEach(machine -> revoked.add(machine.key()));
            return Optional.empty();
        });
        List<HostSpec> specs = agents.stream().map(Node::spec).toList();
        boolean any = false;
        for (Map.Entry<HostSpec, Outcome<Boolean>> each : fleet.onAll(specs, (spec, host) -> {
                    String certificate = certificate(host);
                    boolean removed = isOf(certificate, revoked) || hasExpired(certificate, clock.now());
                    if (removed) {
                        discard(host, "systemctl stop slipway-agent.service && ");
                    }
                    return removed;
                })
                .entrySet()) {
            each.getValue().failure().ifPresent(failure -> failed.accept(each.getKey(), failure));
            any |= each.getValue().value().orElse(false);
        }
        return any;
    }

    static boolean hasExpired(String certificate, Instant now) {
        try {
            return !now.isBefore(
                    Pem.certificates(certificate).get(0).getNotAfter().toInstant());
        } catch (GeneralSecurityException e) {
            return false; // reported as the reason for a new token
        }
    }

    /** Whether a certificate belongs to one of these keys. */
    static boolean isOf(String certificate, Set<String> keys) {
        try {
            return !certificate.isBlank()
                    && keys.contains(
                            Pem.keyFingerprint(Pem.certificates(certificate).get(0)));
        } catch (GeneralSecurityException e) {
            return false; // reported as the reason for a new token
        }
    }

    /** Why an agent with this certificate needs a token; empty if it does not. */
    static Optional<String> reason(String certificate, String address, Instant now) {
        if (certificate.isBlank()) {
            return Optional.of("missing, and the agent has no certificate");
        }
        try {
            X509Certificate own = Pem.certificates(certificate).get(0);
            Instant end = own.getNotAfter().toInstant();
            if (!now.isBefore(end)) {
                return Optional.of("the agent's certificate expired at " + end);
            }
            List<String> hosts = CertificateNames.hosts(own);
            return hosts.stream().anyMatch(address::equalsIgnoreCase)
                    ? Optional.empty()
                    : Optional.of("the agent's certificate is for " + String.join(", ", hosts));
        } catch (GeneralSecurityException e) {
            return Optional.of("the agent's certificate " + e.getMessage());
        }
    }
}
