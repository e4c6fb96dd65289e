package io.slipway.node.master;

import io.slipway.access.AuthConfig;
import io.slipway.cli.backup.Rehearsal;
import io.slipway.frontdoor.PagePorts;
import io.slipway.frontdoor.PrefixRouter;
import io.slipway.http.jetty.HttpServer;
import io.slipway.http.jetty.HttpServerConfig;
import io.slipway.master.MasterConfig;
import io.slipway.node.process.Distribution;
import io.slipway.node.process.Home;
import io.slipway.node.process.Node;
import io.slipway.node.process.NodeException;
import io.slipway.node.process.OverloadLimits;
import io.slipway.node.process.ProcessContext;
import io.slipway.node.settings.MembershipSettings;
import io.slipway.node.settings.VipSettings;
import io.slipway.placement.Strategy;
import io.slipway.replication.LogChannel;
import io.slipway.replication.LogException;
import io.slipway.replication.LogListener;
import io.slipway.replication.ReplicatedLog;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.loop.Failures;
import io.slipway.runtime.time.Clock;
import io.slipway.scheduler.Scheduler;
import io.slipway.vips.NodeVips;
import io.slipway.volumes.backups.VolumeBackups;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * All components of a master on a restored home, cut off from the cluster that it came from. They read their state,
 * but only the three that find the backups of volumes learn that they lead, and those reach no agent. So there is no
 * epoch, no alert, no task and no backup. Its only port is on loopback, and serves nothing.
 */
public final class IsolatedMaster implements Node {
    private static final Set<String> LEADING = Set.of("master", "scheduler", "volume-backups");
    private static final String HOST = "127.0.0.1";
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final ProcessContext process;
    private final String url;
    private final SharedComponents shared;

    private IsolatedMaster(ProcessContext process, Path folder) {
        this.process = process;
        Home home = process.closers().add("home", Home.open(folder));
        HttpServer server =
                process.listen(HttpServerConfig.loopback(0), OverloadLimits.DEFAULT, PrefixRouter.NOT_FOUND);
        url = ProcessContext.url(HOST, server.port());
        List<CompletableFuture<Boolean>> loaded = new ArrayList<>();
        ControlPlane plane = new ControlPlane(
                process, config(server, url), home, Optional.empty(), log -> new Muted(log, loaded), failure -> {});
        shared = plane.shared();
        shared.scheduler().hold();
        plane.log().start();
        try {
            loaded.forEach(
                    one -> one.orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join());
        } catch (CompletionException e) {
            throw new NodeException(String.valueOf(Failures.cause(e)), e);
        }
    }

    /**
     * Returns when all components have read their state.
     *
     * @throws NodeException if one cannot
     */
    public static IsolatedMaster start(Path home) {
        return ProcessContext.start(Clock.system(), Components.PATHS, process -> new IsolatedMaster(process, home));
    }

    private static ControlPlane.Config config(HttpServer server, String url) {
        return new ControlPlane.Config(
                MasterConfig.of("rehearsal", HOST, server.port(), Distribution.VERSION),
                URI.create(url),
                url,
                Optional.empty(),
                MembershipSettings.single(),
                Optional.empty(),
                Strategy.SPREAD,
                AuthConfig.of(false, Distribution.VERSION, HOST, Optional.empty()),
                OverloadLimits.DEFAULT,
                Optional.empty(),
                0,
                Optional.empty(),
                new VipSettings(NodeVips.Mode.OFF, List.of(), false),
                new PagePorts(server, 0),
                Optional.empty());
    }

    public Scheduler scheduler() {
        return shared.scheduler();
    }

    public VolumeBackups volumeBackups() {
        return shared.volumeBackups();
    }

    /** Counts what it has read. */
    public Rehearsal.Result result(List<Rehearsal.Volume> volumes) {
        return new Rehearsal.Result(
                (int) scheduler().snapshot().root().allRunSpecs().count(),
                shared.jobs().known().jobs().size(),
                shared.secrets().count(),
                shared.auth().users().accounts().users().size(),
                shared.teams().view().teams().size(),
                volumes);
    }

    @Override
    public String url() {
        return url;
    }

    @Override
    public void close() {
        process.close();
    }

    private record Muted(ReplicatedLog log, List<CompletableFuture<Boolean>> loaded) implements ReplicatedLog {
        @Override
        public LogChannel join(String name, LogListener component) {
            Reader reader = new Reader(component, LEADING.contains(name), new CompletableFuture<>());
            loaded.add(reader.loaded());
            return log.join(name, reader);
        }

        @Override
        public void start() {
            log.start();
        }

        @Override
        public void close() {
            log.close();
        }
    }

    private record Reader(LogListener component, boolean leads, CompletableFuture<Boolean> loaded)
            implements LogListener {
        @Override
        public void leading(long term) {
            if (leads) {
                component.leading(term);
            } else {
                component.caughtUp();
            }
            loaded.complete(true);
        }

        @Override
        public void failed(LogException cause) {
            component.failed(cause);
            loaded.completeExceptionally(cause);
        }

        @Override
        public EventLoop loop() {
            return component.loop();
        }

        @Override
        public int firstLevel() {
            return component.firstLevel();
        }

        @Override
        public void restore(byte[] snapshot) {
            component.restore(snapshot);
        }

        @Override
        public void committed(List<byte[]> records) {
            component.committed(records);
        }

        @Override
        public Supplier<byte[]> snapshot() {
            return component.snapshot();
        }

        @Override
        public void following() {
            component.following();
        }
    }
}
