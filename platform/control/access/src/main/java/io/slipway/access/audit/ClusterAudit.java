package io.slipway.access.audit;

import io.slipway.access.teams.TeamsView;
import io.slipway.events.EventFile;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpTransport;
import io.slipway.json.JsonCodec;
import io.slipway.replication.Decision;
import io.slipway.replication.ReplicatedLog;
import io.slipway.replication.Shell;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.events.EventLog;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.loop.Blocking;
import io.slipway.runtime.loop.EventLoop;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One audit log for all masters: the shell of {@link AuditCore}. Each master writes its lines to its own files, and
 * copies them from there into the replicated log in batches. So no request waits for it, and lines from a time without
 * a leader, or from an earlier release, arrive later by the same way. Thread-safe.
 */
public final class ClusterAudit implements EventLog, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterAudit.class);
    private static final Shell.LeadershipListener<AuditCore> PASSIVE = new Shell.LeadershipListener<>() {};
    private static final String LOG_NAME = "audit";
    private static final Duration COPY_PERIOD = Duration.ofMillis(200);
    private static final long FILE_BYTES = 10 << 20;
    private static final long ANONYMOUS_FILE_BYTES = 256 << 10;
    private static final int BATCH_LINES = 3000;
    private static final int ANONYMOUS_BATCH_LINES = 100;

    private final ComponentContext context;
    private final String master;
    private final HttpTransport leader;
    private final AuditFile known;
    private final AuditFile anonymous;
    private final AuditCore core = new AuditCore();
    private final Shell<AuditCore, AuditRecord, Void> shell;
    private final EventLoop.Timer timer;

    /** The last of the copies, which run one after the other. On the loop only. */
    private CompletableFuture<Boolean> copying = CompletableFuture.completedFuture(true);

    /** What a follower sends to the leader. */
    record Delivery(String proof, AuditRecord.Copied copied) {}

    /**
     * Joins the log, which must not have been started yet.
     *
     * @param context with a loop of its own, which compresses lines
     * @param master this master's id
     * @param folder for its own files
     * @param leader the leader's front door, as a node
     */
    public ClusterAudit(ComponentContext context, ReplicatedLog log, String master, Path folder, HttpTransport leader) {
        this.context = context;
        this.master = master;
        this.leader = leader;
        this.known = open(context, folder.resolve("audit.log"), FILE_BYTES, BATCH_LINES);
        this.anonymous =
                open(context, folder.resolve("failed-logins.log"), ANONYMOUS_FILE_BYTES, ANONYMOUS_BATCH_LINES);
        this.shell = new Shell<>(context.loop(), log, LOG_NAME, core, effect -> {}, PASSIVE);
        this.timer = context.loop().every(COPY_PERIOD, this::tick);
    }

    /** For a master without logins: keeps the lines of a time when there were some. */
    public static void keepOnly(EventLoop loop, ReplicatedLog log) {
        var _ = new Shell<AuditCore, AuditRecord, Void>(loop, log, LOG_NAME, new AuditCore(), effect -> {}, PASSIVE);
    }

    private static AuditFile open(ComponentContext context, Path file, long bytes, int batchLines) {
        return new AuditFile(
                file.getFileName().toString(),
                EventFile.openPrivate(file, bytes, context.clock(), context.metrics()),
                batchLines);
    }

    @Override
    public void log(String kind, String... fields) {
        String outcome = IntStream.range(0, fields.length / 2)
                .filter(i -> fields[2 * i].equals("outcome"))
                .mapToObj(i -> fields[2 * i + 1])
                .findFirst()
                .orElse("");
        (AuditLine.isAnonymous(kind, outcome) ? anonymous : known).file().log(kind, fields);
    }

    /** Serves the paths below {@code /system/v1/audit}. */
    public HttpHandler api(Supplier<TeamsView> teams) {
        return AuditApi.ROUTES.router(new AuditApi(this, teams));
    }

    private void tick() {
        AuditCore.State state = core.state();
        if (state.proof().isEmpty()) {
            begin();
        } else if (copying.isDone()
                && Stream.of(known, anonymous).anyMatch(file -> file.mayHaveMore(state.mark(master, file.name())))) {
            var _ = copyNext();
        }
    }

    private void begin() {
        if (shell.isLeading() && core.state().proof().isEmpty()) {
            var _ = shell.submitNow((it, now) ->
                    new Decision<>(List.of(new AuditRecord.Opened(context.ids().hex(32))), List.of(), true));
        }
    }

    private CompletableFuture<Boolean> copyNext() {
        copying = copying.thenCompose(done -> copy(known))
                .thenCompose(done -> copy(anonymous))
                .exceptionally(failure -> {
                    LOG.debug("lines of the audit log are copied later: {}", failure.toString());
                    return false;
                });
        return copying;
    }

    private CompletableFuture<Boolean> copy(AuditFile file) {
        AuditRecord.Mark mark = core.state().mark(master, file.name());
        return file.after(mark)
                .thenComposeAsync(
                        lines -> lines.isEmpty()
                                ? CompletableFuture.completedFuture(true)
                                : deliver(new AuditRecord.Copied(master, file.name(), mark, lines)),
                        context.loop());
    }

    private CompletableFuture<Boolean> deliver(AuditRecord.Copied copied) {
        if (shell.isLeading()) {
            return append(copied);
        }
        String body =
                JsonCodec.PLAIN.tree(new Delivery(core.state().proof(), copied)).toString();
        return leader.send(HttpRequest.json("POST", "/system/v1/audit/lines", body))
                .thenApply(response -> response.status() == 200);
    }

    boolean isFromMaster(Delivery delivery) {
        String proof = core.state().proof();
        return !proof.isEmpty() && MessageDigest.isEqual(Sha256.bytes(proof), Sha256.bytes(delivery.proof()));
    }

    CompletableFuture<Boolean> append(AuditRecord.Copied copied) {
        return shell.submit((it, now) -> it.copy(copied));
    }

    /** Includes what this master has just written. */
    CompletableFuture<List<AuditLine>> read(AuditQuery query) {
        return CompletableFuture.runAsync(this::begin, context.loop())
                .thenComposeAsync(start -> copyNext(), context.loop())
                .thenApplyAsync(done -> query.select(core.state().find(query)), Blocking.THREADS);
    }

    @Override
    public void close() {
        timer.cancel();
        known.file().close();
        anonymous.file().close();
    }
}
