package io.slipway.topology.names;

import io.slipway.dns.Directory;
import io.slipway.dns.copy.ZoneChanges;
import io.slipway.dns.copy.ZoneCopy;
import io.slipway.dns.copy.ZoneFeed;
import io.slipway.dns.http.MesosDnsApi;
import io.slipway.dns.names.Entry;
import io.slipway.dns.names.Zone;
import io.slipway.dns.server.DnsServer;
import io.slipway.dns.source.Names;
import io.slipway.endpoints.EndpointFeed;
import io.slipway.http.FeedFollower;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpTransport;
import io.slipway.master.http.MasterAccess;
import io.slipway.membership.LeaderLocation;
import io.slipway.membership.Leadership;
import io.slipway.replication.raft.MemberStatus;
import io.slipway.replication.raft.RaftLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.version.Build;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The directory of a master, which follows the cluster while this master leads, and else the leader's. Thread-safe. */
public final class ClusterNames implements AutoCloseable {
    private static final Duration TICK = Duration.ofMillis(250);
    private static final Duration TO_AGENTS = Duration.ofMillis(500);
    private static final Duration RESOLVE_AGAIN = Duration.ofSeconds(30);

    private static final long SILENT_MS = 10_000;
    private static final int THREADS = 2;

    private final ExecutorService blocking = threads("names");

    /** Their own, because a resolver can hang for long. */
    private final ExecutorService resolving = threads("host-names");

    /** Reads the endpoints. It refuses nothing after its end, because the scheduler's thread gives it work. */
    private final ScheduledExecutorService reading =
            new ScheduledThreadPoolExecutor(1, Daemons.named("listed-tasks"), new ThreadPoolExecutor.DiscardPolicy());

    private final Directory directory = new Directory(Directory.Resolver.SYSTEM, resolving);
    private final FeedFollower copy;
    private final ZoneChanges changes;
    private final ZoneFeed forAgents;
    private final DirectoryWriter writer;
    private final RaftLog log;
    private final Leadership leadership;
    private final List<EventLoop.Timer> timers;

    /**
     * Starts it.
     *
     * @param leader is asked for the names while this master does not lead */
    public ClusterNames(
            ComponentContext context,
            MasterAccess master,
            EndpointFeed feed,
            RaftLog log,
            Leadership leadership,
            HttpTransport leader) {
        EventLoop loop = context.loop();
        this.changes = new ZoneChanges(directory, context.ids().hex(4));
        this.forAgents = new ZoneFeed(directory, context.ids().hex(4));
        this.writer = new DirectoryWriter(directory, master, feed, context.clock(), (delay, work) -> {
            Future<?> unused = reading.schedule(work, delay.toNanos(), TimeUnit.NANOSECONDS);
        });
        this.log = log;
        this.leadership = leadership;
        this.copy =
                new FeedFollower("names-copy", () -> List.of(() -> leader), new ZoneCopy(directory, () -> !leads()));
        this.timers = List.of(
                loop.every(TICK, this::follow),
                loop.every(TO_AGENTS, () -> forAgents.update(leads())),
                loop.every(RESOLVE_AGAIN, directory::refresh));
    }

    private static ExecutorService threads(String name) {
        return Executors.newFixedThreadPool(THREADS, Daemons.named(name));
    }

    /** The present zone. */
    public Zone zone() {
        return directory.zone();
    }

    /** The API of Mesos-DNS. */
    public HttpHandler api(Optional<DnsServer> server) {
        HttpHandler api = new MesosDnsApi(directory, changes, () -> server, Build.VERSION, blocking);
        return request -> request.path().equals("/v1/zone") ? forAgents.answer(request, blocking) : api.handle(request);
    }

    /** The names for the DNS server of this master. */
    public Names source() {
        return Names.of(directory);
    }

    /** The zone, and whether it has all that runs. */
    public Directory directory() {
        return directory;
    }

    /** Whether this master leads. */
    public boolean leads() {
        return leadership.leader() instanceof LeaderLocation.Local;
    }

    private void follow() {

        if (leads()) {
            lead();
        }
    }

    private void lead() {
        writer.tick();
        List<Entry.Master> masters = log.members().stream().map(this::entry).toList();
        directory.change(before -> {
            Zone zone = before;
            for (Entry.Master known : before.masters()) {
                zone = masters.contains(known) ? zone : zone.without(known.key());
            }
            for (Entry.Master one : masters) {
                zone = zone.with(one);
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
        copy.close();
        forAgents.update(false);
        reading.shutdownNow();
        blocking.shutdownNow();
        resolving.shutdownNow();
    }
}
