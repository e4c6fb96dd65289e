package io.slipway.membership.epoch;

import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.replication.Decision;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.Shell;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.loop.EventLoop;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the epoch of a master's log, and fences the master when it learns of a later one. Thread-safe.
 *
 * <ul>
 *   <li>The leader of a log without an epoch, or with that of a cluster of another name, begins a lineage.
 *   <li>A restored master begins the next epoch. The backup cannot know of restores since, so the master goes above
 *       those that it hears of while it adopts tasks, or finds at its first look at the backup location.
 *   <li>After the adoption the leader announces the epoch. A restore that no agent joins fences nobody.
 *   <li>Any other master refuses all requests while it knows of a later epoch. A leader is fenced at once. A follower
 *       is fenced after {@link #CATCHING_UP}, because its own log may be about to bring that epoch.
 * </ul>
 */
public final class Epochs {
    private static final Logger LOG = LoggerFactory.getLogger(Epochs.class);
    private static final UnitHealth.Unit UNIT =
            new UnitHealth.Unit("slipway-epoch", "Epoch", "Fences the masters that a restore has replaced.");
    private static final Duration PERIOD = Duration.ofSeconds(2);
    private static final Duration CATCHING_UP = Duration.ofSeconds(30);

    /** A copy of the latest record: a master that starts without a majority cannot read its log. */
    private static final String COPY = "epoch";

    private final ComponentContext context;
    private final Self self;
    private final Optional<Restore> restore;
    private final EpochCore core = new EpochCore();
    private final Shell<EpochCore, EpochRecord, Void> shell;
    private final FormerMasters former;
    private volatile Optional<EpochRecord> copy;
    private volatile Optional<News> news = Optional.empty();
    private volatile boolean adopting;
    private volatile boolean located;
    private volatile boolean leading;
    private boolean fenced;

    /**
     * This master.
     *
     * @param cluster a name that differs between a cluster and a trial copy of it
     * @param doors the front doors of the present members
     * @param network reaches former masters; their addresses may belong to strangers, so it must send no secret
     * @param files are kept and deleted with the log
     * @param onFenced called once, with the reason; the process must end
     */
    public record Self(
            String cluster,
            Supplier<List<URI>> doors,
            Function<URI, HttpTransport> network,
            EpochFiles files,
            Consumer<String> onFenced) {}

    /**
     * The restore that has written the log of this master.
     *
     * @param afterEpoch the highest epoch that its operator knew of
     */
    public record Restore(Instant at, long afterEpoch) {}

    /** @param undone whether the restore of this master came after that epoch, whatever its number */
    private record News(Epoch epoch, boolean undone, long heardNanos) {}

    /** Joins the log, which must not have been started. The context's loop can be shared. */
    public Epochs(ComponentContext context, ReplicatedLog log, Self self, Optional<Restore> restore) {
        this.context = context;
        this.self = self;
        this.restore = restore;
        this.adopting = restore.isPresent();
        this.former = new FormerMasters(self.network());
        this.copy = self.files().read(COPY).flatMap(this::decode);
        this.shell = new Shell<>(context.loop(), log, "epoch", core, effect -> {}, new Role());
        EventLoop.Timer _ = context.loop().every(PERIOD, this::check);
    }

    private Optional<EpochRecord> decode(String text) {
        try {
            return Optional.of(core.decode(text.getBytes(StandardCharsets.UTF_8)));
        } catch (RuntimeException e) {
            LOG.warn("the copy of the epoch is damaged, and will be written again from the log");
            return Optional.empty();
        }
    }

    /** While the log is read again, it goes through epochs that the copy has left behind. */
    private Optional<EpochRecord> own() {
        Optional<EpochRecord> read = core.latest().filter(this::isOwn);
        return copy.filter(this::isOwn)
                .filter(saved ->
                        read.isEmpty() || saved.epoch().replaces(read.get().epoch()))
                .or(() -> read);
    }

    private boolean isOwn(EpochRecord record) {
        return record.owner().equals(self.cluster());
    }

    /** The epoch of this master; empty until the first leader has recorded one. */
    public Optional<Epoch> current() {
        return own().map(EpochRecord::epoch);
    }

    /** The later epoch that this master knows of. */
    public Optional<Epoch> successor() {
        return news.map(News::epoch)
                .filter(heard -> current().filter(heard::replaces).isPresent());
    }

    /** Whether this master was restored and still waits for its agents. */
    public boolean isAdopting() {
        return adopting;
    }

    /** The restored master has its agents. */
    public void adopted() {
        adopting = false;
    }

    /** Takes all epochs that the backup location has. */
    public void found(List<Epoch> epochs) {
        epochs.forEach(epoch -> learn(epoch, adopting || !located));
        located = true;
    }

    private void learn(Epoch told, boolean restoring) {
        if (own().filter(own -> told.replaces(own.epoch()) && told.isSignedWith(own.key()))
                .isPresent()) {
            remember(
                    told,
                    restoring
                            && restore.filter(own -> own.at().isAfter(told.began()))
                                    .isPresent());
        }
    }

    private synchronized void remember(Epoch told, boolean undone) {
        if (successor().map(told::replaces).orElse(true)) {
            news = Optional.of(new News(told, undone, context.clock().nanoTime()));
            context.loop().execute(this::check);
        }
    }

    /**
     * Learns the epochs that requests name, and refuses all requests while there is a later one.
     *
     * @param ofAgent the requests whose answers tell the epoch
     */
    public HttpHandler inFrontOf(HttpHandler door, Predicate<HttpRequest> ofAgent) {
        return request -> {
            request.headers()
                    .all(Epoch.HEADER)
                    .forEach(text -> Epoch.parse(text).ifPresent(told -> learn(told, adopting)));
            Optional<Epoch> later = successor();
            if (later.isPresent()) {
                return new Fence(later.get()).handle(request);
            }
            return ofAgent.test(request) ? door.handle(request).thenApply(this::named) : door.handle(request);
        };
    }

    private HttpResponse named(HttpResponse answer) {
        return current()
                .<HttpResponse>map(epoch -> answer.withHeaders(answer.headers().with(Epoch.HEADER, epoch.text())))
                .orElse(answer);
    }

    /** On the leader it has a problem for each former master that answers. */
    public UnitHealth health() {
        return own().map(own -> UNIT.reporting(
                        leading ? former.problems(own) : List.of(),
                        "epoch " + own.epoch().number()))
                .orElseGet(() -> UNIT.well("there is no epoch yet"));
    }

    private void check() {
        if (fenced) {
            return;
        }
        if (leading) {
            EpochRecord wanted = wanted();
            if (!core.latest().equals(Optional.of(wanted))) {
                var _ = shell.submitNow((state, now) -> new Decision<>(List.of(wanted), List.of(), true));
            }
        }
        own().filter(own -> !copy.equals(Optional.of(own))).ifPresent(this::save);
        Optional<Epoch> later = successor();
        if (later.isPresent() && news.filter(this::isFinal).isPresent()) {
            fence(later.get());
        } else if (later.isEmpty() && leading && !adopting) {
            own().ifPresent(former::tell);
        }
    }

    private boolean isFinal(News heard) {
        return leading
                ? !heard.undone()
                : !adopting && context.clock().nanoTime() - heard.heardNanos() > CATCHING_UP.toNanos();
    }

    private EpochRecord wanted() {
        EpochRecord record = core.latest()
                .filter(this::isOwn)
                .orElseGet(() -> EpochRecord.first(
                        self.cluster(),
                        context.ids().hex(32),
                        restore.map(Restore::at).orElseGet(context.clock()::now)));
        if (restore.isPresent() && !record.epoch().began().equals(restore.get().at())) {
            record = record.after(
                    record.epoch(), restore.get().afterEpoch(), restore.get().at());
        }
        Optional<Epoch> undone = news.filter(News::undone).map(News::epoch);
        if (undone.isPresent() && undone.get().replaces(record.epoch())) {
            record = record.after(undone.get(), 0, record.epoch().began());
        }
        return record.withMasters(
                self.doors().get().stream().map(URI::toString).sorted().toList());
    }

    private void save(EpochRecord own) {
        if (self.files().write(COPY, new String(core.encode(own), StandardCharsets.UTF_8))) {
            copy = Optional.of(own);
        }
    }

    private void fence(Epoch later) {
        fenced = true;
        new Fence(later).save(self.files());
        LOG.error("{}", later.explanation());
        self.onFenced().accept(later.explanation());
    }

    private final class Role implements Shell.LeadershipListener<EpochCore> {
        @Override
        public void leading(EpochCore state) {
            leading = true;
            check();
        }

        @Override
        public void following() {
            leading = false;
        }
    }
}
