package io.slipway.http.tls;

import io.slipway.http.Peer;
import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.config.Problems;
import io.slipway.runtime.pem.Pem;
import io.slipway.runtime.time.Clock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's certificates and the authorities it trusts, for all its connections. At most once a second, when there is a
 * new connection, it checks the files for changes, so new certificates do not need a restart. If the new files are
 * invalid, the old ones stay in use, and this is logged. Thread-safe.
 */
public final class NodeTls {
    private static final Logger LOG = LoggerFactory.getLogger(NodeTls.class);
    private static final Duration LOOK = Duration.ofSeconds(1);

    private final Path folder;
    private final TlsFolder.Wanted wanted;
    private final Optional<Given> given;
    private final Clock clock;
    private final List<Path> files;
    private volatile State state;

    /**
     * A certificate of the front door for users, in addition to the cluster's own.
     *
     * @param certificate the file with the certificate and its issuers
     * @param key the file with its key
     */
    public record Given(Path certificate, Path key) {}

    /** The loaded files and their modification times. */
    private record State(
            TlsFolder folder,
            NodeKeyManager.@Nullable Pair second,
            Map<Peer.Role, NodeTrustManager.Anchor> anchors,
            Map<Path, FileTime> stamps,
            long lookedNanos) {
        State looked(Map<Path, FileTime> seen, long nanos) {
            return new State(folder, second, anchors, seen, nanos);
        }
    }

    private NodeTls(Path folder, TlsFolder.Wanted wanted, Optional<Given> given, Clock clock, Problems problems) {
        this.folder = folder;
        this.wanted = wanted;
        this.given = given;
        this.clock = clock;
        List<Path> watched = new ArrayList<>(List.of(
                folder.resolve(TlsFolder.CA),
                folder.resolve(TlsFolder.NODE),
                folder.resolve(TlsFolder.NODE_KEY),
                folder.resolve(TlsFolder.authority(Peer.Role.MASTER)),
                folder.resolve(TlsFolder.authority(Peer.Role.AGENT))));
        given.ifPresent(files -> watched.addAll(List.of(files.certificate(), files.key())));
        this.files = List.copyOf(watched);
        // An expired certificate for users must not keep a master from starting: the nodes do not need it.
        State read = read(any -> true, problems);
        if (read == null) {
            throw new ConfigException(problems.messages());
        }
        this.state = read;
    }

    /**
     * Reads the files.
     *
     * @param given a second certificate of the front door
     * @throws ConfigException with all problems
     */
    public static NodeTls open(Path folder, TlsFolder.Wanted wanted, Optional<Given> given, Clock clock) {
        return new NodeTls(folder, wanted, given, clock, new Problems());
    }

    /** All problems for which {@link #open} would fail, once a master has renewed its certificate. */
    public static List<String> problems(Path folder, TlsFolder.Wanted wanted, Optional<Given> given, Clock clock) {
        Problems problems = new Problems();
        boolean renews = wanted.role() == Peer.Role.MASTER && Files.exists(folder.resolve(TlsFolder.MASTERS_CA_KEY));
        Optional<TlsFolder> unused = TlsFolder.read(folder, wanted, clock.now(), renews, problems);
        given.ifPresent(files -> TlsFolder.given(files.certificate(), files.key(), clock.now(), any -> true, problems));
        return problems.messages();
    }

    /** All problems of a certificate of the front door for users and its key. */
    public static List<String> problems(Given given, Clock clock) {
        Problems problems = new Problems();
        TlsFolder.given(given.certificate(), given.key(), clock.now(), any -> false, problems);
        return problems.messages();
    }

    /** @param mayLapse the certificates for users that are accepted outside their lifetime */
    private @Nullable State read(Predicate<X509Certificate> mayLapse, Problems problems) {
        Map<Path, FileTime> stamps = TlsFolder.stamps(files);
        TlsFolder read =
                TlsFolder.read(folder, wanted, clock.now(), false, problems).orElse(null);
        NodeKeyManager.Pair second = given.isEmpty()
                ? null
                : TlsFolder.given(given.get().certificate(), given.get().key(), clock.now(), mayLapse, problems);
        if (read == null || !problems.messages().isEmpty()) {
            return null;
        }
        Optional<String> cluster = cluster(read);
        Map<Peer.Role, NodeTrustManager.Anchor> anchors = new EnumMap<>(Peer.Role.class);
        read.authorities()
                .forEach((role, authority) ->
                        anchors.put(role, NodeTrustManager.Anchor.of(cluster, read.node() != null, authority)));
        return new State(read, second, anchors, stamps, clock.nanoTime());
    }

    private static Optional<String> cluster(TlsFolder read) {
        Peer node = read.node();
        return node == null
                ? Optional.of(CertificateNames.organisation(read.root())).filter(Peer::isClusterId)
                : Optional.of(node.cluster());
    }

    private State current() {
        State known = state;
        if (clock.nanoTime() - known.lookedNanos < LOOK.toNanos()) {
            return known;
        }
        return look();
    }

    private synchronized State look() {
        State known = state;
        Map<Path, FileTime> stamps = TlsFolder.stamps(files);
        if (stamps.equals(known.stamps)) {
            state = known.looked(stamps, clock.nanoTime());
            return state;
        }
        Problems problems = new Problems();
        NodeKeyManager.Pair inUse = known.second;
        State fresh = read(second -> inUse != null && inUse.chain().contains(second), problems);
        if (fresh == null) {
            LOG.warn(
                    "cannot use the changed files in {}; the old ones stay in use: {}",
                    folder,
                    String.join("; ", problems.messages()));
            state = known.looked(stamps, clock.nanoTime());
        } else {
            LOG.info("loaded the changed certificates in {}{}", folder, until(fresh));
            state = fresh;
        }
        return state;
    }

    private static String until(State read) {
        NodeKeyManager.Pair pair = read.folder.pair();
        return pair == null
                ? ""
                : "; the node's is valid until "
                        + pair.chain().get(0).getNotAfter().toInstant();
    }

    /** The identity of this node. @throws IllegalStateException if it has no certificate yet */
    public Peer self() {
        Peer node = current().folder.node();
        if (node == null) {
            throw new IllegalStateException("this node has no certificate yet");
        }
        return node;
    }

    /** The cluster's id. An agent that has not joined yet only knows it if the root has it as its organisation. */
    public Optional<String> cluster() {
        return cluster(current().folder);
    }

    /** Whether it has a certificate. */
    public boolean hasCertificate() {
        return current().folder.node() != null;
    }

    /** The node's present certificate. @throws IllegalStateException if it has none yet */
    public X509Certificate certificate() {
        NodeKeyManager.Pair pair = current().folder.pair();
        if (pair == null) {
            throw new IllegalStateException("this node has no certificate yet");
        }
        return pair.chain().get(0);
    }

    /** The root certificate of the cluster. */
    public X509Certificate root() {
        return current().folder.root();
    }

    /** The certificate authority for a role. */
    public X509Certificate authority(Peer.Role role) {
        return current().folder.authorities().getOrDefault(role, root());
    }

    /** When to renew the node's certificate: after two thirds of its lifetime. */
    public Instant renewal() {
        return Pem.renewal(certificate());
    }

    /** The present certificate of the front door for users, if there is one. */
    public Optional<X509Certificate> givenCertificate() {
        return Optional.ofNullable(current().second).map(pair -> pair.chain().get(0));
    }

    /** Selects this node's certificate for connections. */
    public X509ExtendedKeyManager keys() {
        return new NodeKeyManager(() -> current().folder.pair(), () -> null);
    }

    /** Trusts nodes of these roles, as clients and servers, and nobody else. */
    public X509ExtendedTrustManager trust(Set<Peer.Role> roles) {
        return new NodeTrustManager(roles, () -> current().anchors);
    }

    /** For connections with nodes of these roles, in both directions. */
    public SSLContext context(Set<Peer.Role> roles) {
        return TlsContexts.context(keys(), trust(roles));
    }

    /**
     * For the front door: nodes are identified by their certificates, and users get the second certificate if they
     * request one of its names.
     */
    public SSLContext frontDoor() {
        return TlsContexts.context(
                new NodeKeyManager(() -> current().folder.pair(), () -> current().second),
                trust(Set.of(Peer.Role.MASTER, Peer.Role.AGENT)));
    }
}
