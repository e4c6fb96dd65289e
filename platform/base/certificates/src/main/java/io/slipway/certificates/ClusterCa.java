package io.slipway.certificates;

import io.slipway.runtime.pem.Pem;
import io.slipway.runtime.time.Clock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The certificate authorities of a cluster with all keys, for the installer. The folder has {@code ca}, {@code
 * masters-ca} and {@code agents-ca}, each with its certificate ({@code .pem}) and key ({@code .key}, readable by the
 * owner only). Access to this folder means full control of the cluster. Thread-safe.
 */
public final class ClusterCa {
    private static final Duration ROOT_VALIDITY = Duration.ofDays(20 * 365);
    private static final Duration BELOW_VALIDITY = Duration.ofDays(15 * 365);

    private final Authority root;
    private final Authority masters;
    private final Authority agents;
    private final Clock clock;

    private ClusterCa(Authority root, Authority masters, Authority agents, Clock clock) {
        this.root = root;
        this.masters = masters;
        this.agents = agents;
        this.clock = clock;
    }

    /**
     * Creates the authorities of a new cluster.
     *
     * @param folder created if necessary; incomplete files of an earlier attempt are replaced
     * @param cluster the cluster's id: 1 to 64 letters, digits, dots, dashes and underscores
     * @throws CertificateException if the folder already has a root
     */
    public static ClusterCa create(Path folder, String cluster, Clock clock) {
        if (Files.exists(folder.resolve(TlsFiles.CA))) {
            throw new CertificateException(
                    folder + " already has the authorities of a cluster; load them, or choose another folder");
        }
        if (!cluster.matches("[A-Za-z0-9._-]{1,64}")) {
            throw new CertificateException(
                    "cluster id '" + cluster + "': expected 1 to 64 letters, digits, dots, dashes and underscores");
        }
        Authority root = Authority.root(cluster, ROOT_VALIDITY, clock);
        Authority masters = root.below(cluster, "Slipway masters CA", Subject.Role.MASTER, BELOW_VALIDITY, clock);
        Authority agents = root.below(cluster, "Slipway agents CA", Subject.Role.AGENT, BELOW_VALIDITY, clock);
        List<TlsFiles.Entry> files = new ArrayList<>();
        add(files, "masters-ca", masters);
        add(files, "agents-ca", agents);
        add(files, "ca", root); // last, so that the folder is complete if this exists
        new TlsFiles(files).write(folder);
        return new ClusterCa(root, masters, agents, clock);
    }

    private static void add(List<TlsFiles.Entry> files, String name, Authority authority) {
        files.add(new TlsFiles.Entry(name + ".key", KeyFiles.text(authority.key()), true));
        files.add(pem(name + ".pem", List.of(authority.certificate())));
    }

    private static TlsFiles.Entry pem(String name, List<X509Certificate> chain) {
        return new TlsFiles.Entry(name, KeyFiles.text(chain), false);
    }

    /**
     * Reads the authorities of a cluster.
     *
     * @throws CertificateException if the files do not match
     * @throws java.io.UncheckedIOException if they cannot be read
     */
    public static ClusterCa load(Path folder, Clock clock) {
        ClusterCa read = new ClusterCa(
                Authority.load(folder, "ca"),
                Authority.load(folder, "masters-ca"),
                Authority.load(folder, "agents-ca"),
                clock);
        for (Authority below : List.of(read.masters, read.agents)) {
            try {
                below.certificate().verify(read.root.certificate().getPublicKey());
            } catch (GeneralSecurityException e) {
                throw new CertificateException(
                        "'" + below + "' in " + folder + " was not signed by the root in the same folder; use"
                                + " matching files",
                        e);
            }
        }
        return read;
    }

    /**
     * Reads the authorities in a folder, or creates them if there are none.
     *
     * @throws CertificateException if they belong to another cluster, or do not match
     */
    public static ClusterCa openOrCreate(Path folder, String cluster, Clock clock) {
        if (!Files.exists(folder.resolve(TlsFiles.CA))) {
            return create(folder, cluster, clock);
        }
        ClusterCa read = load(folder, clock);
        if (!read.cluster().equals(cluster)) {
            throw new CertificateException(folder + " has the authorities of cluster '" + read.cluster() + "', not of '"
                    + cluster + "'; choose another folder");
        }
        return read;
    }

    /** The cluster's id. */
    public String cluster() {
        return root.cluster();
    }

    /** The SHA-256 of the root certificate in lower-case hexadecimal, for the setting {@code ca-fingerprint}. */
    public String fingerprint() {
        return Pem.fingerprint(root.certificate());
    }

    /** When the first of the three authorities expires. */
    public Instant expires() {
        Instant one = masters.certificate().getNotAfter().toInstant();
        Instant other = agents.certificate().getNotAfter().toInstant();
        return one.isBefore(other) ? one : other;
    }

    /** The public files: the certificates of the three authorities. An agent needs them before it joins. */
    public TlsFiles trust() {
        return new TlsFiles(trusted());
    }

    private List<TlsFiles.Entry> trusted() {
        return List.of(
                pem(TlsFiles.CA, List.of(root.certificate())),
                pem(TlsFiles.MASTERS_CA, List.of(masters.certificate())),
                pem(TlsFiles.AGENTS_CA, List.of(agents.certificate())));
    }

    /**
     * Creates a key and a certificate for a master.
     *
     * @param name the master's {@code member-id}
     * @param hosts all names and addresses at which others reach it: those in its settings host, hostname, allow-host,
     *     members and public-url, and 127.0.0.1 and localhost for clients on its own machine
     * @param validity usually 365 days; after that it needs a new certificate
     * @return the whole {@code tls-folder} of a master
     * @throws CertificateException if a host is neither a name nor an address
     */
    public TlsFiles issueMaster(String name, List<String> hosts, Duration validity) {
        List<TlsFiles.Entry> files = new ArrayList<>(trusted());
        files.add(new TlsFiles.Entry(TlsFiles.AGENTS_CA_KEY, KeyFiles.text(agents.key()), true));
        node(files, masters, new Subject(Subject.Role.MASTER, cluster(), name, hosts), validity);
        return new TlsFiles(files);
    }

    /** The file with which a master renews its own certificate, see {@link MasterRenewal}. */
    public TlsFiles renewalKey() {
        return new TlsFiles(List.of(new TlsFiles.Entry(TlsFiles.MASTERS_CA_KEY, KeyFiles.text(masters.key()), true)));
    }

    /**
     * Creates a key and a certificate for an agent, for clusters that do not use join tokens.
     *
     * @param name the agent's {@code hostname}
     * @param hosts the names and addresses at which masters reach it
     * @param validity after that it needs a new certificate, unless it renews it automatically
     * @return the whole {@code tls-folder} of an agent
     * @throws CertificateException if a host is neither a name nor an address
     */
    public TlsFiles issueAgent(String name, List<String> hosts, Duration validity) {
        List<TlsFiles.Entry> files = new ArrayList<>(trusted());
        node(files, agents, new Subject(Subject.Role.AGENT, cluster(), name, hosts), validity);
        return new TlsFiles(files);
    }

    private void node(List<TlsFiles.Entry> files, Authority authority, Subject node, Duration validity) {
        KeyPair pair = Keys.generate();
        files.add(new TlsFiles.Entry(TlsFiles.NODE_KEY, KeyFiles.text(pair.getPrivate()), true));
        files.add(pem(TlsFiles.NODE, authority.issue(pair.getPublic(), node, validity, clock)));
    }
}
