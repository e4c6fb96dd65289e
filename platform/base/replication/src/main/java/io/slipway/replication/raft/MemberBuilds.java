package io.slipway.replication.raft;

import io.slipway.replication.LogException;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.version.Build;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * Asks the members which builds they run, and where their front doors are. Nothing of it is stored in the log.
 * Thread-safe.
 */
final class MemberBuilds {
    private static final long CALL_TIMEOUT_MS = 5_000;
    private static final long WAIT_MS = 1_000;

    /** A member is not asked again for so long, however many clients poll. */
    private static final long REUSE_MS = 2_000;

    private final RaftLogConfig config;
    private final Supplier<MemberIdentity> identity;
    private final Map<String, Build> known = new ConcurrentHashMap<>();
    private final Map<RaftLogConfig.Member, URI> doors = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<Void>> calls = new ConcurrentHashMap<>();

    MemberBuilds(RaftLogConfig config, Supplier<MemberIdentity> identity) {
        this.config = config;
        this.identity = identity;
        known.put(config.self(), Build.own());
    }

    /** See {@link RaftLog#builds}. */
    CompletableFuture<Map<String, Build>> of(List<MemberStatus> members) {
        return CompletableFuture.allOf(members.stream()
                        .filter(status ->
                                !status.member().id().equals(config.self()) && status.silentMs() < CALL_TIMEOUT_MS)
                        .map(status -> calls.computeIfAbsent(status.member().id(), id -> call(status.member())))
                        .toArray(CompletableFuture[]::new))
                .thenApply(done -> Map.copyOf(known));
    }

    /** The front door that this member had at the last answer. */
    Optional<URI> door(RaftLogConfig.Member member) {
        return Optional.ofNullable(doors.get(member));
    }

    private CompletableFuture<Void> call(RaftLogConfig.Member member) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        Daemons.start("member-build", () -> ask(member, done));
        return done.completeOnTimeout(null, WAIT_MS, TimeUnit.MILLISECONDS);
    }

    private void ask(RaftLogConfig.Member member, CompletableFuture<Void> done) {
        try (IdentityService.Client line = new IdentityService.Client(member, config.tls())) {
            MemberIdentity other = line.who(identity.get(), CALL_TIMEOUT_MS);
            known.put(member.id(), other.build());
            if (!other.door().isEmpty()
                    && other.cluster().equals(config.cluster())
                    && other.member().equals(member.id())) {
                doors.put(member, URI.create(other.door()));
            }
        } catch (IOException | LogException e) {
            LoggerFactory.getLogger(MemberBuilds.class).debug("member '{}' does not report its build", member.id(), e);
        } finally {
            done.complete(null);
            CompletableFuture.delayedExecutor(REUSE_MS, TimeUnit.MILLISECONDS).execute(() -> calls.remove(member.id()));
        }
    }
}
