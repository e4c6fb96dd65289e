package io.slipway.installer.credentials;

import io.slipway.certificates.CertificateException;
import io.slipway.certificates.ClusterCa;
import io.slipway.certificates.TlsFiles;
import io.slipway.http.tls.TlsContexts;
import io.slipway.installer.plan.Node;
import io.slipway.installer.plan.Secrets;
import io.slipway.installer.state.StateFolder;
import io.slipway.runtime.pem.Pem;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The credentials of a cluster with TLS and a login. They are in the state folder and created on first use: the
 * certificate authorities in {@code ca/}, the certificates of the masters in {@code certificates/}, and the key of the
 * installer's account.
 */
public final class Credentials {
    /** How long before the expiry of the authorities a warning is shown. */
    private static final Duration WARNING = Duration.ofDays(365);

    private final ClusterCa ca;
    private final Path folder;
    private final MasterCertificates masters;
    private final ServiceAccount account;
    private final Clock clock;

    private Credentials(ClusterCa ca, Path folder, MasterCertificates masters, ServiceAccount account, Clock clock) {
        this.ca = ca;
        this.folder = folder;
        this.masters = masters;
        this.account = account;
        this.clock = clock;
    }

    /**
     * Opens the credentials, or creates them.
     *
     * @param state of the cluster; locked
     * @throws CredentialsException if the existing ones cannot be used
     */
    public static Credentials openOrCreate(StateFolder state, String clusterId, Clock clock) {
        Path folder = state.path().resolve("ca");
        try {
            ClusterCa ca = ClusterCa.openOrCreate(folder, clusterId, clock);
            MasterCertificates masters = new MasterCertificates(ca, state.path().resolve("certificates"), clock);
            return new Credentials(ca, folder, masters, ServiceAccount.openOrCreate(state), clock);
        } catch (CertificateException | UncheckedIOException e) {
            throw new CredentialsException("cannot use the cluster's certificate authorities: " + e.getMessage()
                    + ". Restore the folder from a backup; without it the installer cannot change the cluster");
        }
    }

    /**
     * The files for the nodes. Certificates of masters are renewed before they expire.
     *
     * @param nodes the reachable nodes
     * @param shared the floating address of the masters
     */
    public Secrets.Tls of(List<Node> nodes, Optional<Secrets.FrontDoor> frontDoor, Optional<String> shared) {
        Map<String, List<Secrets.TlsFile>> files = new LinkedHashMap<>();
        try {
            nodes.stream()
                    .filter(node -> node.spec().isMaster())
                    .forEach(node -> files.put(node.spec().address(), masters.of(node, shared)));
        } catch (CertificateException | UncheckedIOException e) {
            throw new CredentialsException("cannot issue a certificate for a master: " + e.getMessage());
        }
        return new Secrets.Tls(authorities(), files, account.firstAdmin(), frontDoor);
    }

    /** The certificates of the authorities, which every agent gets. */
    public List<Secrets.TlsFile> authorities() {
        return ca.trust().files().stream()
                .map(file -> new Secrets.TlsFile(file.name(), file.text(), file.secret()))
                .toList();
    }

    /** The installer's account in the cluster. */
    public ServiceAccount account() {
        return account;
    }

    /** The root certificate, for users. */
    public Path root() {
        return folder.resolve(TlsFiles.CA);
    }

    /** The fingerprint of the root certificate, for users to compare. */
    public String fingerprint() {
        return ca.fingerprint();
    }

    /** Trusts only the masters. */
    public SSLContext trust() {
        try {
            return TlsContexts.trusting(Pem.certificates(Files.readString(folder.resolve(TlsFiles.MASTERS_CA))));
        } catch (IOException | GeneralSecurityException e) {
            throw new CredentialsException("cannot use " + folder.resolve(TlsFiles.MASTERS_CA) + ": " + e.getMessage()
                    + ". Restore it from a backup");
        }
    }

    /** A warning if the certificate authorities expire soon. */
    public Optional<String> warning() {
        Instant end = ca.expires();
        return clock.now().plus(WARNING).isBefore(end)
                ? Optional.empty()
                : Optional.of("the cluster's certificate authorities expire at " + end
                        + ", and all certificates with them; see docs/cluster/security.md");
    }
}
