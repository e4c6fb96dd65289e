package io.slipway.node.master;

import io.slipway.access.users.Directory;
import io.slipway.admission.CertificateHealth;
import io.slipway.admission.JoinApi;
import io.slipway.admission.MasterCertificate;
import io.slipway.frontdoor.FrontDoor;
import io.slipway.frontdoor.PagePorts;
import io.slipway.frontdoor.RemoteAgents;
import io.slipway.http.Peer;
import io.slipway.http.jetty.HttpServer;
import io.slipway.http.tls.NodeTls;
import io.slipway.http.tls.Revocation;
import io.slipway.http.tls.ServerTls;
import io.slipway.master.http.AgentProof;
import io.slipway.membership.epoch.Fence;
import io.slipway.node.process.Daemon;
import io.slipway.node.process.Home;
import io.slipway.node.process.Logging;
import io.slipway.node.process.Node;
import io.slipway.node.process.NodeException;
import io.slipway.node.process.ProcessContext;
import io.slipway.node.settings.DnsSettings;
import io.slipway.node.settings.ListenSettings;
import io.slipway.node.settings.MasterSettings;
import io.slipway.node.settings.VipSettings;
import io.slipway.replication.raft.LogTls;
import io.slipway.runtime.time.Clock;
import io.slipway.settings.MasterKeys;
import java.net.URI;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The process of {@code slipway master}: a control plane, and the front door where agents register over HTTP. */
public final class MasterNode implements Node {
    private static final Logger LOG = LoggerFactory.getLogger(MasterNode.class);
    private static final Set<Peer.Role> MASTERS = Set.of(Peer.Role.MASTER);
    private static final Set<Peer.Role> AGENTS = Set.of(Peer.Role.AGENT);

    private final ProcessContext process;
    private final String url;

    private MasterNode(ProcessContext process, String url) {
        this.process = process;
        this.url = url;
    }

    /**
     * Starts it and waits until it serves.
     *
     * @param onFailure called once, when the process has to end
     * @throws io.slipway.node.process.NodeException when it cannot start; what was started is stopped again
     */
    public static MasterNode start(MasterSettings settings, Clock clock, Consumer<Daemon.Failure> onFailure) {
        return ProcessContext.start(clock, Components.PATHS, process -> start(process, settings, onFailure));
    }

    private static MasterNode start(
            ProcessContext process, MasterSettings settings, Consumer<Daemon.Failure> onFailure) {
        ListenSettings listen = settings.listen();
        Home home = process.closers().add("home", Home.open(settings.home()));
        Logging.copyTo(settings.home());
        FrontDoor door = new FrontDoor();
        Optional<MasterCertificate> renewal =
                settings.tls().map(files -> MasterCertificate.renewed(files.folder(), process.clock()));
        Optional<NodeTls> tls = settings.tls().map(files -> files.open(process.clock()));
        Optional<ServerTls> serverTls = tls.map(
                certificates -> new ServerTls(certificates.frontDoor(), ServerTls.Clients.ANYBODY, door::refusal));
        HttpServer server = process.listen(
                door.port(listen.host(), listen.port(), listen.hostNames(), serverTls),
                settings.limits(),
                settings.crossOrigin(),
                door);
        ProcessContext.alsoListen(server, settings.values().get(MasterKeys.EXTRA_PORTS));
        if (!settings.auth().on()) {
            listen.warnIfPublic(LOG, "anyone who can reach this address controls the cluster");
        }
        String own = ProcessContext.url(tls.isPresent() ? "https" : "http", listen.hostname(), server.port());
        String url = settings.publicUrl().orElse(own);
        if (openFenced(home, door)) {
            return new MasterNode(process, url);
        }
        ControlPlane controlPlane = ControlPlane.start(
                process,
                new ControlPlane.Config(
                        settings.master(server.port()),
                        URI.create(own),
                        url,
                        Optional.of(settings.joinToken()
                                .<AgentProof>map(AgentProof.SharedToken::new)
                                .orElseGet(AgentProof.Certificate::new)),
                        settings.membership(),
                        tls.map(certificates -> tls(certificates, renewal.orElseThrow(), settings, process)),
                        settings.placement(),
                        settings.auth(),
                        settings.limits(),
                        settings.prometheusUrl(),
                        settings.values().get(MasterKeys.HISTORY),
                        DnsSettings.of(settings.values(), listen),
                        VipSettings.ofMaster(settings.values(), listen),
                        new PagePorts(server, settings.values().get(MasterKeys.PAGE_PORT)),
                        settings.values().get(MasterKeys.LOG_KEY_FILE)),
                home,
                reason -> onFailure.accept(Daemon.Failure.broken(reason)));
        refuseToOpenUsers(settings, controlPlane.auth().users());
        controlPlane.open(
                door,
                new RemoteAgents(
                        controlPlane.master(),
                        settings.joinToken(),
                        tls.map(certificates -> certificates.context(AGENTS))));
        renewal.ifPresent(one -> one.keepRenewed(process.loop("renewal"), controlPlane.events(), listen.hostname()));
        process.announce(home, url);
        logReady(controlPlane, settings.membership().self(), url);
        return new MasterNode(process, url);
    }

    /** A backup of a cluster with logins may be restored with settings that have none. A follower may not know yet. */
    private static void refuseToOpenUsers(MasterSettings settings, Directory directory) {
        if (!settings.auth().on()
                && settings.values().get(MasterKeys.AUTH).isEmpty()
                && !directory
                        .current()
                        .exceptionally(_ -> directory.accounts())
                        .join()
                        .users()
                        .isEmpty()) {
            throw new NodeException("the log in " + settings.home() + " has users, but these settings have no logins,"
                    + " so anybody could read its secrets. Set tls-folder or auth = true."
                    + " To open it, set auth = false.");
        }
    }

    /** A fenced master opens neither its log nor any component. It only tells clients where the cluster is now. */
    private static boolean openFenced(Home home, FrontDoor door) {
        Optional<Fence> fence = EpochWiring.fence(home);
        fence.ifPresent(closed -> {
            LOG.error("{}", closed.successor().explanation());
            door.open(closed, Revocation.NONE, path -> true);
        });
        return fence.isPresent();
    }

    private static ControlPlane.Tls tls(
            NodeTls certificates, MasterCertificate renewal, MasterSettings settings, ProcessContext process) {
        return new ControlPlane.Tls(
                new LogTls(certificates.keys(), certificates.trust(MASTERS)),
                certificates.context(MASTERS),
                machines -> new JoinApi(
                        machines,
                        certificates,
                        settings.tls().orElseThrow().folder(),
                        settings.agentCertificates(),
                        process.clock()),
                CertificateHealth.of(certificates, renewal::failure, process.clock(), process.metrics()));
    }

    private static void logReady(ControlPlane controlPlane, String self, String url) {
        String others = controlPlane.log().members().stream()
                .map(member -> member.member())
                .filter(member -> !member.id().equals(self))
                .map(member -> member.id() + "@" + member.address())
                .collect(Collectors.joining(", "));
        if (!others.isEmpty()) {
            LOG.info("master '{}' replicates the log with {}", self, others);
        }
        LOG.info("master ready at {}", url);
    }

    @Override
    public String url() {
        return url;
    }

    @Override
    public void close() {
        process.close();
    }
}
