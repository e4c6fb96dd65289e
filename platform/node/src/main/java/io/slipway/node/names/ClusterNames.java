package io.slipway.node.names;

import io.slipway.dns.Directory;
import io.slipway.dns.http.MesosDnsApi;
import io.slipway.dns.names.Entry;
import io.slipway.dns.names.Zone;
import io.slipway.http.HttpHandler;
import io.slipway.master.http.MasterAccess;
import io.slipway.membership.LeaderLocation;
import io.slipway.membership.Leadership;
import io.slipway.node.process.Distribution;
import io.slipway.replication.raft.MemberStatus;
import io.slipway.replication.raft.RaftLog;
import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;

/** The directory of a master, which follows the cluster while this master leads. Thread-safe. */
public final class ClusterNames implements AutoCloseable {
    private static final Duration TICK = Duration.ofMillis(250);
    private static final Duration RESOLVE_AGAIN = Duration.ofSeconds(30);
    private static final long SILENT_MS = 10_000;
    private static final int THREADS = 2;

    private final ExecutorService blocking = Executors.newFixedThreadPool(THREADS, work -> {
        Thread thread = new Thread(work, "names");
        thread.setDaemon(true);
        return thread;
    });
    private final Directory directory = new Directory(Directory.Resolver.SYSTEM, blocking);
    private final AtomicBoolean watching = new AtomicBoolean();
    private final MasterAccess master;
    private final RaftLog log;
    private final Leadership leadership;
    private final List<EventLoop.Timer> timers;

    /** Starts it. */
    public ClusterNames(EventLoop loop, MasterAccess master, RaftLog log, Leadership leadership) {
        this.master = master;
        this.log = log;
        this.leadership = leadership;
        this.timers = List.of(loop.every(TICK, this::follow), loop.every(RESOLVE_AGAIN, directory::refresh));
    }

    /** The present zone. */
    public Zone zone() {
        return directory.zone();
    }

    /** The API of Mesos-DNS. */
    public HttpHandler api() {
        return new MesosDnsApi(this::zone, Distribution.VERSION, blocking);
    }

    private void follow() {
        if (!(leadership.leader() instanceof LeaderLocation.Local)) {
            return;
        }
        if (watching.compareAndSet(false, true)) {
            master.watch(new MasterEntries(directory, () -> watching.set(false)));
        }
        List<Entry.Master> masters = log.members().stream().map(this::entry).toList();
        directory.change(before -> {
            Zone zone = before;
            for (Entry.Master known : before.masters()) {
                zone = masters.contains(known) ? zone : zone.without(known.key());
            }
            for (Entry.Master present : masters) {
                zone = zone.with(present);
            }
            return zone;
        });
    }

    private Entry.Master entry(MemberStatus status) {
        Leadership.Self self = leadership.self();
        String id = status.member().id();
        return id.equals(self.id())
                ? new Entry.Master(
                        id,
                        self.url().getHost().replaceAll("[\\[\\]]", ""),
                        self.url().getPort(),
                        true,
                        true)
                : new Entry.Master(id, status.member().host(), 0, false, status.silentMs() < SILENT_MS);
    }

    @Override
    public void close() {
        timers.forEach(EventLoop.Timer::cancel);
        blocking.shutdownNow();
    }
}
