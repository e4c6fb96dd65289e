package io.slipway.admission;

import io.slipway.http.BearerToken;
import io.slipway.replication.Decision;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.Shell;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Creates join tokens and decides which agents are admitted with them. All futures fail with
 * {@link io.slipway.replication.NotLeadingException} on a follower. Thread-safe.
 *
 * <p>A token is valid for one agent: the first one that uses it, whose key is stored. The same agent with the same key
 * can use it again until it expires, because a response can get lost. A token without a name is not valid for a name
 * that was admitted before: whoever steals it can join as a new agent, but not replace an existing one.
 *
 * <p>A reusable token admits several agents, which become {@link Machine}s. It is not valid for the name of any node,
 * and for a name of the past only if a machine had it.
 */
public final class Admission {
    /** The name under which it joins the log. */
    public static final String LOG_NAME = "admission";

    /** The longest time for which a token can be valid. */
    public static final Duration VALIDITY_MAX = Duration.ofDays(30);

    /** The largest number of tokens that are stored. */
    public static final int TOKENS_MAX = 10_000;

    /** The largest number of machines. It bounds what the holder of a token can write to the log. */
    static final int MACHINES_MAX = 10_000;

    /** How long a used or expired token is still listed. */
    private static final Duration RETENTION = Duration.ofDays(7);

    private static final int ID_BYTES = 6;
    private static final int SECRET_BYTES = 32;

    private final Ids ids;
    private final AtomicInteger leaderships = new AtomicInteger();
    private final AdmissionState shared = new AdmissionState();
    private final Shell<AdmissionState, AdmissionRecord, Void> shell;

    /**
     * A new token.
     *
     * @param text what the agent sends; only the client that created the token knows it
     */
    public record New(JoinToken token, String text) {
        @Override
        public String toString() {
            return token.toString();
        }
    }

    /** Whether an agent is admitted. */
    public sealed interface Verdict {}

    /** The agent is admitted. */
    public record Admitted() implements Verdict {}

    /** The agent is not admitted, for this reason. */
    public record Refused(String why) implements Verdict {}

    private Admission(EventLoop loop, ReplicatedLog log, Ids ids) {
        this.ids = ids;
        this.shell = new Shell<>(loop, log, LOG_NAME, shared, effect -> {}, new Role());
    }

    /**
     * Joins the log, which must not have been started.
     *
     * @param context can be shared with other components
     */
    public static Admission start(ComponentContext context, ReplicatedLog log) {
        return new Admission(context.loop(), log, context.ids());
    }

    /**
     * Creates a token.
     *
     * @param name the only agent for which it is valid; empty for any new agent
     * @param validity at most {@link #VALIDITY_MAX}
     * @return fails with {@link IllegalStateException} when there are {@link #TOKENS_MAX} already
     */
    public CompletableFuture<New> make(Optional<String> name, Duration validity) {
        return make(name, Optional.of(validity), Optional.empty());
    }

    /** @param validity empty for a token that does not expire */
    CompletableFuture<New> make(Optional<String> name, Optional<Duration> validity, Optional<JoinToken.Reuse> reuse) {
        String id = ids.hex(ID_BYTES);
        String secret = ids.hex(SECRET_BYTES);
        return shell.submit((book, now) -> {
            Instant time = book.time(now);
            List<AdmissionRecord> records = new ArrayList<>();
            for (JoinToken old : book.tokens()) {
                if (over(old).plus(RETENTION).isBefore(time)) {
                    records.add(new AdmissionRecord.Removed(old.id(), time));
                }
            }
            if (book.tokens().size() - records.size() >= TOKENS_MAX) {
                throw new IllegalStateException("there are " + TOKENS_MAX + " join tokens already; revoke some");
            }
            Instant expires = validity.map(time::plus).orElse(JoinToken.NEVER);
            JoinToken token = new JoinToken(id, Sha256.of(secret), name, time, expires, Optional.empty(), reuse);
            records.add(new AdmissionRecord.Made(token));
            return new Decision<>(records, List.of(), new New(token, id + "." + secret));
        });
    }

    private static Instant over(JoinToken token) {
        return token.use().filter(any -> token.isSpent()).map(JoinToken.Use::at).orElse(token.expires());
    }

    /** All tokens, with recently used and expired ones, the newest last. */
    public CompletableFuture<List<JoinToken>> list() {
        return shell.submit((book, now) -> Decision.reply(book.tokens().stream()
                .sorted(java.util.Comparator.comparing(JoinToken::made))
                .toList()));
    }

    /** Revokes a token. False if there is no such token. */
    public CompletableFuture<Boolean> revoke(String id) {
        return shell.submit((book, now) -> book.token(id).isEmpty()
                ? Decision.reply(false)
                : new Decision<>(List.of(new AdmissionRecord.Removed(id, book.time(now))), List.of(), true));
    }

    /**
     * Revokes all certificates of an agent permanently. It can join again only with a new key and a token for its name.
     *
     * @return whether the agent had been admitted with a token
     */
    public CompletableFuture<Boolean> revokeAgent(String name) {
        return shell.submit((book, now) -> new Decision<>(
                List.of(new AdmissionRecord.Revoked(name, book.time(now))),
                List.of(),
                book.admittedKey(name).isPresent()));
    }

    /** The agents that joined with reusable tokens, by name. */
    public CompletableFuture<List<Machine>> machines() {
        return shell.submit((book, now) -> Decision.reply(book.machines()));
    }

    /** Whether the agent with this name joined with a reusable token. Works on followers too, and does not block. */
    public boolean isMachine(String name) {
        return shared.machine(name).isPresent();
    }

    /** What an agent is bound to; empty unless it is a {@link Machine}. */
    public CompletableFuture<Optional<Terms>> terms(String name) {
        return shell.submit((book, now) -> Decision.reply(book.machine(name).map(Machine::terms)));
    }

    /** Revokes the certificates of a machine. False if another agent has its name by now. */
    CompletableFuture<Boolean> forget(Machine machine) {
        return shell.submit((book, now) -> book.machine(machine.name()).equals(Optional.of(machine))
                ? new Decision<>(List.of(new AdmissionRecord.Revoked(machine.name(), book.time(now))), List.of(), true)
                : Decision.reply(false));
    }

    /** How often this master has become the leader. */
    int leaderships() {
        return leaderships.get();
    }

    /** Whether this is a reusable token, with its secret. */
    CompletableFuture<Boolean> isReusable(String text) {
        return shell.submit((book, now) ->
                Decision.reply(find(book, text).flatMap(JoinToken::reuse).isPresent()));
    }

    private static Optional<JoinToken> find(AdmissionState book, String text) {
        return book.token(text.substring(0, Math.max(0, text.indexOf('.')))).filter(token -> isSecretOf(token, text));
    }

    /** Agents whose certificates were revoked, by name. */
    public CompletableFuture<List<RevokedAgent>> revokedAgents() {
        return shell.submit((book, now) -> Decision.reply(List.copyOf(book.revoked())));
    }

    /** The names of the revoked agents that have not joined again, without those of machines. */
    public CompletableFuture<List<String>> lockedOut() {
        return shell.submit((book, now) -> Decision.reply(book.revoked().stream()
                .filter(agent ->
                        !agent.vacant() && book.admittedKey(agent.name()).isEmpty())
                .map(RevokedAgent::name)
                .toList()));
    }

    /**
     * Why an agent's certificate is refused; empty if it is valid. Works on followers too, and does not block.
     *
     * @param key returns the fingerprint of the certificate's key; called only if the agent was ever revoked
     */
    public Optional<String> refusal(String name, Supplier<String> key) {
        return shared.refusal(name, key);
    }

    /**
     * Admits an agent with a token, or refuses it.
     *
     * @param text the token
     * @param name the hostname of the agent
     * @param key the fingerprint of its key
     * @param nodes the names of the cluster's masters and agents in lower case; only needed for a reusable token
     */
    public CompletableFuture<Verdict> admit(String text, String name, String key, Set<String> nodes) {
        return shell.submit((book, now) -> {
            Instant time = book.time(now);
            Optional<JoinToken> token = find(book, text);
            if (token.isEmpty()) {
                return Decision.reply(new Refused("there is no such join token; it may have been revoked or mistyped"));
            }
            JoinToken shown = token.get();
            boolean again = shown.reuse().isPresent()
                    ? book.machine(name)
                            .filter(one -> one.key().equals(key) && one.token().equals(shown.id()))
                            .isPresent()
                    : shown.use()
                            .filter(use -> use.name().equals(name) && use.key().equals(key))
                            .isPresent();
            Optional<String> problem = problem(shown, name, key, again, book, time)
                    .or(() -> shown.reuse()
                            .filter(any -> !again)
                            .flatMap(reuse -> reuseProblem(shown, name, book, nodes)));
            if (problem.isPresent()) {
                return Decision.reply(new Refused(problem.get()));
            }
            return again
                    ? Decision.reply(new Admitted())
                    : new Decision<>(
                            List.of(new AdmissionRecord.Used(shown.id(), name, key, time)), List.of(), new Admitted());
        });
    }

    private static Optional<String> problem(
            JoinToken token, String name, String key, boolean again, AdmissionState book, Instant time) {
        if (!time.isBefore(token.expires())) {
            return Optional.of("join token " + token.id() + " expired at " + token.expires());
        }
        if (token.made().isAfter(time)) {
            return Optional.of("join token " + token.id() + " was created at " + token.made()
                    + ", which is in the future; check the clocks of the masters, and create another one");
        }
        if (token.reuse().isEmpty() && token.use().isPresent() && !again) {
            JoinToken.Use use = token.use().get();
            return Optional.of("join token " + token.id() + " was used already, by '" + use.name() + "' at " + use.at()
                    + "; each token is valid for one agent");
        }
        if (token.name().filter(only -> !only.equals(name)).isPresent()) {
            return Optional.of("join token " + token.id() + " is valid for '"
                    + token.name().get() + "' only, not for '" + name + "'");
        }
        if (book.isRevoked(name, key)) {
            return Optional.of("the key of agent '" + name + "' was revoked; delete node.key and node.csr in its"
                    + " tls-folder, so that it creates a new key");
        }
        boolean known =
                book.admittedKey(name).filter(before -> !before.equals(key)).isPresent() || book.wasRevoked(name);
        return token.name().isEmpty() && token.reuse().isEmpty() && known
                ? Optional.of(
                        "an agent called '" + name + "' was admitted before; if this one should replace it, create"
                                + " a token for that name (--name " + name + ")")
                : Optional.empty();
    }

    private static Optional<String> reuseProblem(JoinToken token, String name, AdmissionState book, Set<String> nodes) {
        if (token.isSpent()) {
            return Optional.of("join token " + token.id() + " has admitted as many agents as it may, "
                    + token.reuse().orElseThrow().used() + "; create another one");
        }
        if (book.machine(name).isPresent()) {
            return Optional.of("another machine has joined as '" + name + "'; the name is free once that one is"
                    + " forgotten, or removed with 'slipway node remove " + name + " --force'");
        }
        if (book.isTaken(name) || nodes.contains(name.toLowerCase(Locale.ROOT))) {
            return Optional.of("the name '" + name + "' belongs to another node, and a reusable token cannot take it;"
                    + " give the machine another address, or create a token for that name (--name " + name + ")");
        }
        return book.machineCount() >= MACHINES_MAX
                ? Optional.of(MACHINES_MAX + " machines have joined with reusable tokens already; remove some")
                : Optional.empty();
    }

    private static boolean isSecretOf(JoinToken token, String text) {
        String secret = text.substring(text.indexOf('.') + 1);
        return new BearerToken(token.digest()).isSameAs(Sha256.of(secret));
    }

    /** Other components report a failed log. */
    private final class Role implements Shell.LeadershipListener<AdmissionState> {
        @Override
        public void leading(AdmissionState book) {
            leaderships.incrementAndGet();
        }
    }
}
