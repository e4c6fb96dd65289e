package io.slipway.admission;

import io.slipway.replication.NotLeadingException;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.loop.Failures;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches the machines of reusable tokens, and removes those that {@link Absences} names. Thread-safe. */
public final class Machines {
    static final Duration ROUND = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(Machines.class);

    private final Admission admission;
    private final Census.Source cluster;
    private final EventLoop loop;
    private Absences absences = new Absences();
    private int leadership;
    private volatile List<Problem> problems = List.of();
    private volatile List<Problem> expiring = List.of();

    /** It removes nothing before {@link #watch}. */
    public Machines(ComponentContext context, Admission admission, Census.Source cluster) {
        this.admission = admission;
        this.cluster = cluster;
        this.loop = context.loop();
    }

    /** Starts to watch whenever this master leads. */
    public Machines watch() {
        later();
        return this;
    }

    Admission admission() {
        return admission;
    }

    Census.Source cluster() {
        return cluster;
    }

    /** The machines that are kept although they are away, and their tokens that expire. */
    public List<Problem> problems() {
        return Stream.concat(problems.stream(), expiring.stream()).toList();
    }

    /** Rounds are counted instead of time, so that a pause of this process brings no machine closer to its end. */
    private void later() {
        EventLoop.Timer unused = loop.schedule(ROUND, () -> {
            var unusedTokens = admission
                    .list()
                    .exceptionally(notLeading -> List.of())
                    .thenAccept(tokens -> expiring = tokens.stream()
                            .flatMap(token -> token.problem(loop.clock().now()).stream())
                            .toList());
            var unusedRound = round().whenComplete((done, failure) -> {
                if (failure != null) {
                    problems = List.of();
                    if (!(Failures.cause(failure) instanceof NotLeadingException)) {
                        LOG.warn("cannot check which machines are away", failure);
                    }
                }
                later();
            });
        });
    }

    private CompletableFuture<Void> round() {
        return admission.machines().thenCompose(all -> {
            if (all.isEmpty()) {
                problems = List.of();
                return CompletableFuture.completedFuture(null);
            }
            return cluster.take()
                    .thenCompose(census -> CompletableFuture.allOf(judge(all, census).stream()
                            .map(machine -> forget(machine, census))
                            .toArray(CompletableFuture[]::new)));
        });
    }

    private synchronized List<Machine> judge(List<Machine> all, Census census) {
        if (leadership != admission.leaderships()) {
            leadership = admission.leaderships();
            absences = new Absences();
        }
        Absences.Verdict verdict = absences.judge(all, census, ROUND);
        problems = List.copyOf(verdict.problems());
        return verdict.forget();
    }

    /** The master decides first, because only it can tell that the machine has not returned just now. */
    private CompletableFuture<Void> forget(Machine machine, Census census) {
        CompletableFuture<Boolean> removed = CompletableFuture.completedFuture(true);
        for (Census.Agent agent : census.at(machine.name())) {
            removed = removed.thenCombine(cluster.remove(agent.id()), Boolean::logicalAnd);
        }
        return removed.thenCompose(gone -> gone ? admission.forget(machine) : CompletableFuture.completedFuture(false))
                .thenAccept(forgotten -> {
                    if (forgotten) {
                        LOG.info("machine '{}' stayed away; it is removed with its certificate", machine.name());
                    }
                });
    }

    /**
     * What would still run another version after an upgrade, besides the agents that are registered: machines that are
     * away, and those that a cloud-init file has yet to install.
     */
    public CompletableFuture<List<String>> behind(String version) {
        return admission
                .machines()
                .thenCompose(machines -> admission
                        .list()
                        .thenCombine(
                                cluster.take(),
                                (tokens, census) -> Stream.concat(
                                                machines.stream().flatMap(machine -> behind(machine, census, version)),
                                                tokens.stream().flatMap(token -> behind(token, version).stream()))
                                        .toList()));
    }

    private static Stream<String> behind(Machine machine, Census census, String version) {
        return census.at(machine.name()).stream()
                .filter(agent -> agent.presence() == Census.Presence.UNREACHABLE)
                .filter(agent -> !agent.version().equals(version))
                .map(agent -> "machine " + machine.name() + " is away and runs " + agent.version()
                        + ": upgrade or remove it");
    }

    private Optional<String> behind(JoinToken token, String version) {
        return token.reuse()
                .filter(reuse -> token.state(loop.clock().now()).equals(JoinToken.VALID))
                .flatMap(reuse -> reuse.terms().release())
                .filter(release -> release.matches("\\d.*") && !(release + "-").startsWith(version + "-"))
                .map(release -> "the cloud-init file of join token " + token.id() + " installs " + release
                        + ": write a new file, and revoke that token");
    }
}
