package io.slipway.membership;

import io.slipway.replication.Decision;
import io.slipway.replication.LogException;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.Shell;
import io.slipway.runtime.loop.EventLoop;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which master is the leader, and where its front door is.
 *
 * <p>Each new leader writes a record with the address of its front door to the log. Followers learn the address with
 * the rest of the state, so nobody has to configure the addresses of all masters. Who is elected is read from the log
 * itself. This master considers itself the leader when its record is durable, which proves that a majority follows it,
 * and the components of its process have taken over.
 *
 * <p>A leader that is cut off does not know at once that there is another. It acknowledges no write, because none of
 * its records becomes durable. Before it answers a read, it checks that it has heard from a majority so recently that
 * no other master can have been elected ({@link #isConfirmed}).
 *
 * <p>It also reports that the log has failed. Then the process must end, so that its supervisor restarts it.
 * Thread-safe.
 */
public final class Leadership {
    /** The name under which it joins the log. */
    public static final String LOG_NAME = "node";

    private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);
    private static final Duration CHECK_PERIOD = Duration.ofMillis(20);

    /** The others wait at least 1.5 s before they elect a leader. Less than that by the time a response can take. */
    private static final long CONFIRMED_MS = 1_200;

    private static final int WAITING_MAX = 2_000;

    private final Self self;
    private final EventLoop loop;
    private final Supplier<Optional<String>> elected;
    private final BooleanSupplier ready;
    private final LongSupplier majoritySilentMs;
    private final Consumer<String> onFailure;
    private final MasterAddresses addresses = new MasterAddresses();
    private final Shell<MasterAddresses, LeaderRecord, LeaderRecord> shell;

    /** Who waits until a leader is known. On the loop only. */
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

    private volatile boolean leading;
    private volatile boolean closing;

    /**
     * This master.
     *
     * @param id among the members of the log
     * @param url its own front door
     */
    public record Self(String id, URI url) {}

    private record Waiting(CompletableFuture<LeaderLocation> answer, long endNanos) {}

    /**
     * Joins the log, which must not have been started.
     *
     * @param loop shared with others
     * @param elected the id of the leader that the log has elected; called after the log was started
     * @param ready whether the components of this process have taken over, once it is elected
     * @param majoritySilentMs how long ago this master, as the leader, heard from a majority
     * @param onFailure called once, when the log fails
     */
    public Leadership(
            Self self,
            EventLoop loop,
            ReplicatedLog log,
            Supplier<Optional<String>> elected,
            BooleanSupplier ready,
            LongSupplier majoritySilentMs,
            Consumer<String> onFailure) {
        this.self = self;
        this.loop = loop;
        this.elected = elected;
        this.ready = ready;
        this.majoritySilentMs = majoritySilentMs;
        this.onFailure = onFailure;
        this.shell = new Shell<>(loop, log, LOG_NAME, addresses, this::recorded, new Role());
    }

    /** Where the leader is now. */
    public LeaderLocation leader() {
        if (closing) {
            return new LeaderLocation.Unknown("this master is stopping", false);
        }
        if (leading && ready.getAsBoolean()) {
            return new LeaderLocation.Local();
        }
        Optional<String> leader;
        try {
            leader = elected.get();
        } catch (LogException e) {
            return new LeaderLocation.Unknown("the log of this master is not open", false);
        }
        if (leader.isEmpty()) {
            return new LeaderLocation.Unknown("the masters have not elected a leader yet", true);
        }
        if (leader.get().equals(self.id)) {
            return new LeaderLocation.Unknown("this master is taking over", true);
        }
        // The address may be from an earlier term of that leader, and out of date. Then nothing answers there, or a
        // master that says that it is not the leader, which does no harm. Right after a start this address is the only
        // one known, until the leader sends the rest of the log.
        return addresses
                .url(leader.get())
                .<LeaderLocation>map(url -> new LeaderLocation.Remote(leader.get(), url))
                .orElse(new LeaderLocation.Unknown(
                        "master '" + leader.get() + "' is the leader, and its address is not known yet", true));
    }

    /** Whether this master, which is the leader, is certainly the only one. */
    public boolean isConfirmed() {
        try {
            return majoritySilentMs.getAsLong() < CONFIRMED_MS;
        } catch (LogException e) {
            return false; // closed in the meantime
        }
    }

    /**
     * Where the leader is, as soon as that is known; {@link LeaderLocation.Unknown} after {@code limit}, and at once
     * when too many requests wait.
     */
    public CompletableFuture<LeaderLocation> awaitLeader(Duration limit) {
        LeaderLocation now = leader();
        if (!(now instanceof LeaderLocation.Unknown unknown && unknown.temporary())) {
            return CompletableFuture.completedFuture(now);
        }
        CompletableFuture<LeaderLocation> answer = new CompletableFuture<>();
        Waiting mine = new Waiting(answer, loop.clock().nanoTime() + limit.toNanos());
        try {
            loop.execute(() -> add(mine));
        } catch (RejectedExecutionException e) {
            answer.complete(now);
        }
        return answer;
    }

    private void add(Waiting one) {
        if (waiting.size() >= WAITING_MAX) {
            one.answer.complete(leader());
            return;
        }
        waiting.add(one);
        if (waiting.size() == 1) {
            EventLoop.Timer _ = loop.schedule(CHECK_PERIOD, this::checkWaiting);
        }
    }

    private void checkWaiting() {
        LeaderLocation now = leader();
        long nanos = loop.clock().nanoTime();
        boolean unknown = now instanceof LeaderLocation.Unknown still && still.temporary();
        waiting.removeIf(one -> {
            boolean done = !unknown || nanos - one.endNanos >= 0;
            if (done) {
                one.answer.complete(now);
            }
            return done;
        });
        if (!waiting.isEmpty()) {
            EventLoop.Timer _ = loop.schedule(CHECK_PERIOD, this::checkWaiting);
        }
    }

    /** The front door of a master; empty if it has never been the leader. */
    public Optional<URI> url(String id) {
        return id.equals(self.id) ? Optional.of(self.url) : addresses.url(id);
    }

    /** Records that a backup is sent now, if this master leads. Does not wait for that. */
    public void recordBackup() {
        CompletableFuture<Boolean> _ = shell.submit((state, now) ->
                new Decision<>(List.of(new LeaderRecord(self.id, self.url, Optional.of(now))), List.of(), true));
    }

    /** When a leader last sent a backup. */
    Optional<Instant> lastBackup() {
        return addresses.backup();
    }

    /** This master. */
    public Self self() {
        return self;
    }

    /** Refuses all further requests, because the process is about to stop. */
    public void close() {
        closing = true;
    }

    /** The record of a new leader is durable. */
    private void recorded(LeaderRecord leader) {
        if (shell.isLeading()) {
            LOG.info("master '{}' is the leader, at {}", leader.id(), leader.url());
            leading = true;
        }
    }

    private final class Role implements Shell.LeadershipListener<MasterAddresses> {
        @Override
        public void leading(MasterAddresses ignored) {
            LeaderRecord record = new LeaderRecord(self.id, self.url);
            CompletableFuture<Boolean> _ =
                    shell.submitNow((state, now) -> new Decision<>(List.of(record), List.of(record), true));
        }

        @Override
        public void following() {
            leading = false;
        }

        @Override
        public void failed(LogException cause) {
            leading = false;
            onFailure.accept("the log failed, so no changes can be stored: " + cause.getMessage()
                    + ". Tasks keep running. Fix the cause, then start Slipway again.");
        }
    }
}
