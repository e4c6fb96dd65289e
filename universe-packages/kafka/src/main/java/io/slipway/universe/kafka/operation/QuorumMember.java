package io.slipway.universe.kafka.operation;

import static io.slipway.universe.kafka.operation.KafkaAdmin.get;

import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Pause;
import io.slipway.runtime.time.Retry;
import io.slipway.universe.discovery.Discovery;
import io.slipway.universe.discovery.operation.NodeOperation;
import io.slipway.universe.kafka.access.BrokerConnection;
import io.slipway.universe.kafka.operation.MemberRule.Change;
import io.slipway.universe.kafka.operation.MemberRule.Join;
import io.slipway.universe.kafka.operation.MemberRule.Later;
import io.slipway.universe.kafka.operation.MemberRule.Remove;
import io.slipway.universe.kafka.quorum.Quorum;
import io.slipway.universe.kafka.quorum.QuorumFile;
import io.slipway.universe.kafka.quorum.QuorumNode;
import io.slipway.universe.kafka.quorum.QuorumStart;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RaftVoterEndpoint;
import org.apache.kafka.common.Uuid;

/**
 * Keeps this node's membership in the quorum as it should be: a controller joins when it has the metadata, also after
 * its disk was lost, and leaves before it stops for good. Kafka's own way to join, {@code
 * controller.quorum.auto.join.enable}, is not used: a controller that has left would join again at once. Thread-safe.
 */
public final class QuorumMember {
    private static final Duration INTERVAL = Duration.ofSeconds(15);
    private static final Duration INTERVAL_START = Duration.ofMillis(500);
    private static final Duration INTERVAL_CHANGING = Duration.ofSeconds(2);

    private final BrokerConnection broker;
    private final KafkaAdmin admin;
    private final QuorumNode node;
    private final Quorum quorum;
    private final QuorumFile file;
    private final Path metadata;
    private final PrintStream log;
    private volatile boolean leaving;
    private volatile String obstacle = "the metadata quorum has not answered yet";

    /**
     * @param broker this node's own
     * @param quorum as the node was started
     * @param data the folder of its volume
     */
    public QuorumMember(QuorumNode node, BrokerConnection broker, Quorum quorum, Path data, PrintStream log) {
        this.broker = broker;
        this.admin = new KafkaAdmin(broker);
        this.node = node;
        this.quorum = quorum;
        this.file = new QuorumFile(data);
        this.metadata = data.resolve("logs").resolve("meta.properties");
        this.log = log;
    }

    /** Checks and changes the membership until the process ends. */
    public void keep() {
        Daemons.start("quorum-member", () -> {
            Retry.every(INTERVAL_START).poll(broker::address, KafkaOperations::isListening);
            while (!Thread.interrupted()) {
                String before = obstacle;
                boolean done = attempt();
                if (!obstacle.equals(before) && !obstacle.isEmpty()) {
                    log.println("this node is not ready in the quorum: " + obstacle);
                }
                Pause.unlessInterrupted(done ? INTERVAL : INTERVAL_CHANGING);
            }
        });
    }

    /** Why the node is not in the quorum as it should be; empty if it is. */
    public Optional<String> obstacle() {
        return Optional.of(obstacle).filter(reason -> !reason.isEmpty());
    }

    /**
     * Refuses until the node is in the quorum as it should be.
     *
     * @param replicas refuses until the node has all replicas
     */
    public NodeOperation inSync(NodeOperation replicas) {
        return (parameters, progress) -> {
            if (!obstacle.isEmpty()) {
                throw new IllegalStateException(obstacle);
            }
            return replicas.run(parameters, progress);
        };
    }

    /** Leaves the quorum for good. Returns why that is not possible yet; empty once the node is no member. */
    public Optional<String> leave() {
        leaving = true;
        return attempt() ? Optional.empty() : Optional.of(obstacle);
    }

    /** Refuses unless the node was started with settings that fit the present quorum. */
    public NodeOperation upToDate(Supplier<Discovery> discovery) {
        return (parameters, progress) -> {
            if (quorum.dynamic() && quorum.controller() == node.isWanted()) {
                return "the controllers find each other";
            }
            if (quorum.dynamic()) {
                throw new IllegalStateException("it starts as a "
                        + (node.isWanted() ? "controller, too" : "broker only") + ", and has not done so yet");
            }
            if (admin.call(this::view).dynamic()) {
                throw new IllegalStateException(
                        "it was started for a static quorum, and the cluster has a dynamic one");
            }
            if (!QuorumStart.knowsAll(node, quorum, discovery)) {
                throw new IllegalStateException(
                        "its voters are " + quorum.controllers() + ", and at least one has moved");
            }
            return "it knows all voters";
        };
    }

    /** Reads the quorum. If it has become dynamic, that is recorded for the next start. */
    private QuorumView view(Admin client) throws InterruptedException {
        QuorumView view = QuorumView.read(client);
        if (view.dynamic() && !file.isDynamic()) {
            file.becameDynamic(quorum);
            log.println("the quorum of the cluster is dynamic now; this node uses it from its next start on");
        }
        return view;
    }

    /** Makes at most one change. True if nothing is left to do. */
    private synchronized boolean attempt() {
        try {
            boolean done = admin.call(this::change);
            if (done) {
                obstacle = "";
            }
            return done;
        } catch (KafkaAdmin.FailedException | UncheckedIOException e) {
            obstacle = String.valueOf(e.getMessage());
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            obstacle = "interrupted";
            return false;
        }
    }

    private boolean change(Admin client) throws InterruptedException {
        QuorumView view = view(client);
        if (!view.dynamic()) {
            return true;
        }
        String directory = directory();
        boolean wanted = node.isWanted() && quorum.controller() && !leaving;
        Change change = MemberRule.next(view, node.id(), directory, wanted);
        if (change instanceof Later later) {
            obstacle = later.reason();
            return false;
        }
        if (change instanceof Remove remove) {
            get(client.removeRaftVoter(node.id(), Uuid.fromString(remove.directory()))
                    .all());
            log.println(
                    "removed controller " + node.id() + " with directory " + remove.directory() + " from the quorum");
            obstacle = "the quorum is changing";
            return false;
        }
        if (change instanceof Join) {
            RaftVoterEndpoint endpoint = new RaftVoterEndpoint("CONTROLLER", node.host(), node.port());
            get(client.addRaftVoter(node.id(), Uuid.fromString(directory), Set.of(endpoint))
                    .all());
            log.println("joined the quorum as controller " + node.id() + " with directory " + directory);
            obstacle = "the quorum is changing";
            return false;
        }
        if (!wanted && quorum.controller()) {
            file.leftQuorum();
        }
        return true;
    }

    private String directory() {
        Properties properties = new Properties();
        try (InputStream in = Files.newInputStream(metadata)) {
            properties.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + metadata + ": " + e.getMessage(), e);
        }
        return properties.getProperty("directory.id", "");
    }
}
