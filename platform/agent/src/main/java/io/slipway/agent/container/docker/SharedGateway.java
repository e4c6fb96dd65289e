package io.slipway.agent.container.docker;

import io.slipway.agent.container.gateway.ClusterAccess;
import io.slipway.agent.container.gateway.Forward;
import io.slipway.agent.container.gateway.GatewayServer;
import io.slipway.agent.container.gateway.Subnet;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Pause;
import io.slipway.runtime.time.Retry;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link io.slipway.agent.container.gateway gateway} that the agents of one process share. It starts with their
 * first container, is started again when it ends, and stays after this process for as long as containers do.
 * Thread-safe; blocks.
 */
public final class SharedGateway {
    private static final Logger LOG = LoggerFactory.getLogger(SharedGateway.class);
    private static final Duration START_LIMIT = Duration.ofMinutes(2);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(30);

    private final Path folder;
    private final ClusterAccess cluster;
    private final Clock clock;
    private final Set<String> agents = ConcurrentHashMap.newKeySet();
    private final AtomicReference<@Nullable Engine> engine = new AtomicReference<>();

    private @Nullable GatewayContainer container;
    private @Nullable GatewayServer server;
    private volatile @Nullable Running running;
    private @Nullable IOException failure;
    private long failedNanos;
    private boolean kept;
    private volatile @Nullable Path socket;

    /** @param servesHost whether containers on the network of the engine's machine reach it */
    record Running(GatewayContainer container, GatewayServer server, String nameServer, boolean servesHost) {}

    /** @param folder for its files; it exists only while the engine has something of the gateway */
    public SharedGateway(Path folder, ClusterAccess cluster, Clock clock) {
        this.folder = folder;
        this.cluster = cluster;
        this.clock = clock;
    }

    /** Adds an agent. The first one takes over the gateway of an earlier process, in the background. */
    void register(DockerSettings agent) {
        agents.add(agent.agent());
        socket = agent.socket();
        if (engine.compareAndSet(null, new Engine(agent.socket())) && Files.exists(folder)) {
            keep();
        }
    }

    /** See {@link GatewayServer#counts}. */
    public Map<Forward, Forward.Count> counts() {
        return Optional.ofNullable(running).map(one -> one.server().counts()).orElse(Map.of());
    }

    private Engine engine() {
        return Objects.requireNonNull(engine.get(), "no agent is registered");
    }

    /** Starts it unless it runs. Empty for an engine that was set up without networks. */
    synchronized Optional<Running> provide() throws IOException {
        if (running != null && running.container().runs()) {
            return Optional.of(running);
        }
        running = null;
        if (engine().find("/networks/bridge").isEmpty()) {
            return Optional.empty();
        }
        if (failure != null && clock.nanoTime() - failedNanos < RETRY_AFTER.toNanos()) {
            throw failure;
        }
        try {
            running = start();
            keep();
            return Optional.of(running);
        } catch (IOException | IllegalArgumentException e) {
            if (e instanceof EngineException away && away.isUnanswered()) {
                throw away;
            }
            LOG.warn("cannot start the gateway for containers: {}", e.getMessage());
            failure = new IOException(e.getMessage(), e);
            failedNanos = clock.nanoTime();
            throw failure;
        }
    }

    private Running start() throws IOException {
        Files.setPosixFilePermissions(Files.createDirectories(folder), PosixFilePermissions.fromString("rwx------"));
        GatewayContainer gateway = GatewayContainer.in(engine(), folder);
        container = gateway;
        engine().remove(gateway.name());
        Subnet subnet = gateway.provideNetwork();
        closeServer();
        ServerSocketChannel channel =
                gateway.virtual() ? GatewayServer.atLoopback() : GatewayServer.at(folder, GatewayContainer.SOCKET);
        GatewayServer started = new GatewayServer(cluster, channel, subnet, folder.resolve("addresses"));
        server = started;
        gateway.start(subnet, channel.getLocalAddress());
        boolean unused = Retry.every(Duration.ofMillis(100))
                .within(clock, START_LIMIT)
                .poll(() -> started.hasContact() || !gateway.runs(), done -> done);
        if (!started.hasContact()) {
            throw new IOException("it has not connected; see 'docker logs " + gateway.name() + "'");
        }
        LOG.info("containers reach the cluster through {} in {}", gateway.name(), subnet);
        return new Running(gateway, started, subnet.gateway(), gateway.virtual() || subnet.isOnThisMachine());
    }

    private synchronized void keep() {
        if (!kept) {
            kept = true;
            engine().run(() -> {
                while (!Thread.currentThread().isInterrupted()) {
                    awaitEnd();
                    Pause.unlessInterrupted(Duration.ofSeconds(1));
                }
            });
        }
    }

    private void awaitEnd() {
        try {
            provide().ifPresent(present -> engine().awaitEnd(present.container().name()));
        } catch (IOException e) {
            LOG.debug("the gateway does not run; retrying", e);
        }
    }

    private void closeServer() throws IOException {
        if (server != null) {
            server.close();
        }
    }

    /** @param tasksStopped whether its agents, which are closed before it, have stopped their tasks */
    public void close(boolean tasksStopped) {
        Path used = socket;
        if (used == null || !Files.exists(folder)) {
            return;
        }
        engine().close(); // ends a start, and the thread that would repeat it
        synchronized (this) {
            try (Engine last = new Engine(used)) {
                closeServer();
                if (container != null
                        && new GatewayContainer(last, container.name(), folder, container.virtual())
                                .removeUnlessUsedBy(agents, tasksStopped)) {
                    FileTree.delete(folder);
                }
            } catch (IOException e) {
                LOG.warn("cannot remove the gateway for containers: {}", e.getMessage());
            }
        }
    }
}
