package io.slipway.http.tls;

import io.slipway.http.Peer;
import io.slipway.runtime.config.Problems;
import io.slipway.runtime.pem.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The content of a node's {@code tls-folder}.
 *
 * <ul>
 *   <li>{@code ca.pem}: the root certificate;
 *   <li>{@code masters-ca.pem}, {@code agents-ca.pem}: the authorities that issue the certificates of masters and of
 *       agents, signed by the root;
 *   <li>{@code node.pem}: the node's certificate, followed by that of its authority; {@code node.key}: its key;
 *   <li>{@code agents-ca.key}, on masters: the key that signs the certificates of agents.
 * </ul>
 *
 * <p>NodeKeyManager are PKCS #8, and only their owner may have access to them.
 *
 * @param root the certificate in {@code ca.pem}
 * @param authorities the authority for each role
 * @param node the identity in the certificate; null if the agent has not joined yet
 * @param pair the node's key and certificate; null like {@code node}
 */
public record TlsFolder(
        X509Certificate root,
        Map<Peer.Role, X509Certificate> authorities,
        @Nullable Peer node,
        NodeKeyManager.@Nullable Pair pair) {
    /** The root's certificate. */
    public static final String CA = "ca.pem";
    /** The node's certificate. */
    public static final String NODE = "node.pem";
    /** Its key. */
    public static final String NODE_KEY = "node.key";
    /** The key of the authority of masters, with which a master renews its certificate; optional. */
    public static final String MASTERS_CA_KEY = "masters-ca.key";

    /** The key of the authority of agents. */
    public static final String AGENTS_CA_KEY = "agents-ca.key";

    public TlsFolder {
        authorities = Map.copyOf(authorities);
    }

    /**
     * The requirements for a folder.
     *
     * @param role the role of the node
     * @param mayJoin whether the node's certificate can be missing, because the agent will request one
     * @param cluster the required cluster id, if known
     * @param hosts the names that the certificate must be valid for
     */
    public record Wanted(Peer.Role role, boolean mayJoin, Optional<String> cluster, List<String> hosts) {
        public Wanted {
            hosts = List.copyOf(hosts);
        }
    }

    /** The name of the file with the authority for a role. */
    public static String authority(Peer.Role role) {
        return role.word() + "s-ca.pem";
    }

    /**
     * Reads a folder.
     *
     * @param mayLapse whether the node's certificate is accepted outside its lifetime
     * @param problems gets all problems
     * @return empty if the folder cannot be used
     */
    public static Optional<TlsFolder> read(
            Path folder, Wanted wanted, Instant now, boolean mayLapse, Problems problems) {
        Reader reader = new Reader(folder, problems);
        if (!Files.isDirectory(folder)) {
            problems.add("tls-folder = " + folder + ": the folder does not exist; expected one with " + CA
                    + ", masters-ca.pem, agents-ca.pem, " + NODE + " and " + NODE_KEY);
            return Optional.empty();
        }
        X509Certificate root = reader.certificate(CA);
        Map<Peer.Role, X509Certificate> authorities = new EnumMap<>(Peer.Role.class);
        for (Peer.Role role : Peer.Role.values()) {
            X509Certificate authority = reader.certificate(authority(role));
            if (authority != null) {
                authorities.put(role, authority);
                if (root != null && !isSignedBy(authority, root)) {
                    problems.add(folder.resolve(authority(role)) + " was not signed by " + CA
                            + " in the same folder: it belongs to another cluster; use the files of one cluster");
                }
                reader.time(authority(role), authority, now);
            }
        }
        if (wanted.role == Peer.Role.MASTER) {
            reader.secret(AGENTS_CA_KEY);
            if (Files.exists(folder.resolve(MASTERS_CA_KEY))) {
                reader.secret(MASTERS_CA_KEY);
            }
        }
        boolean joins = wanted.mayJoin && !Files.exists(folder.resolve(NODE));
        NodeKeyManager.Pair pair = joins ? null : reader.pair(NODE, NODE_KEY);
        if (pair != null && !mayLapse) {
            reader.time(NODE, pair.chain().get(0), now);
        }
        Peer node = pair == null ? null : reader.node(pair.chain().get(0), wanted, authorities);
        return root == null || authorities.size() < Peer.Role.values().length || (node == null && !joins)
                ? Optional.empty()
                : Optional.of(new TlsFolder(root, authorities, node, pair));
    }

    /** Reads a certificate of the front door for users. @return null if it cannot be used */
    static NodeKeyManager.@Nullable Pair given(
            Path certificate, Path key, Instant now, Predicate<X509Certificate> mayLapse, Problems problems) {
        Reader reader = new Reader(Path.of(""), problems);
        NodeKeyManager.Pair pair = reader.pair(certificate.toString(), key.toString());
        if (pair != null) {
            X509Certificate leaf = pair.chain().get(0);
            if (!mayLapse.test(leaf)) {
                reader.time(certificate.toString(), leaf, now);
            }
            problems.check(
                    !CertificateNames.dnsNames(leaf).isEmpty(),
                    certificate + " has no host in its subject alternative names, so it would never be used;"
                            + " expected the DNS names of the API port");
        }
        return pair;
    }

    private static boolean isSignedBy(X509Certificate certificate, X509Certificate authority) {
        try {
            certificate.verify(authority.getPublicKey());
            return certificate.getIssuerX500Principal().equals(authority.getSubjectX500Principal());
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** The modification times of the files, to detect changes. */
    static Map<Path, FileTime> stamps(List<Path> files) {
        Map<Path, FileTime> stamps = new TreeMap<>();
        for (Path file : files) {
            try {
                stamps.put(file, Files.getLastModifiedTime(file));
            } catch (IOException e) {
                stamps.put(file, FileTime.fromMillis(0));
            }
        }
        return stamps;
    }

    /** Reads files and collects their problems. */
    private record Reader(Path folder, Problems problems) {
        private @Nullable String text(String name) {
            Path file = folder.resolve(name);
            try {
                return Files.readString(file);
            } catch (NoSuchFileException e) {
                problems.add(file + " is missing");
            } catch (IOException e) {
                problems.add(file + " cannot be read: " + e);
            }
            return null;
        }

        @Nullable
        X509Certificate certificate(String name) {
            List<X509Certificate> chain = chain(name);
            return chain.isEmpty() ? null : chain.get(0);
        }

        private List<X509Certificate> chain(String name) {
            String text = text(name);
            try {
                return text == null ? List.of() : Pem.certificates(text);
            } catch (GeneralSecurityException e) {
                problems.add(folder.resolve(name) + " " + e.getMessage());
                return List.of();
            }
        }

        /** Reads a file with a key, which must only be accessible to its owner. */
        @Nullable
        String secret(String name) {
            String text = text(name);
            Path file = folder.resolve(name);
            try {
                if (text != null) {
                    boolean open = Files.getPosixFilePermissions(file).stream()
                            .map(PosixFilePermission::name)
                            .anyMatch(permission -> !permission.startsWith("OWNER_"));
                    problems.check(
                            !open,
                            file + " can be read or changed by other users; run chmod 600 " + file
                                    + ", and if someone may have read it, see docs/cluster/security.md on stolen keys");
                }
            } catch (IOException | UnsupportedOperationException e) {
                problems.add(file + ": cannot read its permissions: " + e);
            }
            return text;
        }

        NodeKeyManager.@Nullable Pair pair(String certificate, String key) {
            List<X509Certificate> chain = chain(certificate);
            String secret = secret(key);
            if (chain.isEmpty() || secret == null) {
                return null;
            }
            try {
                PrivateKey read = Pem.key(secret, chain.get(0));
                if (match(read, chain.get(0))) {
                    return new NodeKeyManager.Pair(read, chain);
                }
                problems.add(folder.resolve(key) + " is not the key of " + folder.resolve(certificate)
                        + "; use a matching pair");
            } catch (GeneralSecurityException e) {
                problems.add(folder.resolve(key) + " " + e.getMessage());
            }
            return null;
        }

        private static boolean match(PrivateKey key, X509Certificate certificate) throws GeneralSecurityException {
            Signature signature = Signature.getInstance(
                    key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256with" + key.getAlgorithm());
            signature.initSign(key);
            byte[] signed = signature.sign();
            signature.initVerify(certificate);
            try {
                return signature.verify(signed);
            } catch (SignatureException e) {
                return false;
            }
        }

        void time(String name, X509Certificate certificate, Instant now) {
            Instant end = certificate.getNotAfter().toInstant();
            Instant begin = certificate.getNotBefore().toInstant();
            problems.check(now.isBefore(end), folder.resolve(name) + " expired at " + end + "; replace it");
            problems.check(
                    !now.isBefore(begin),
                    folder.resolve(name) + " is only valid from " + begin + ", and this machine's clock says " + now
                            + "; set the clock, or wait");
        }

        @Nullable
        Peer node(X509Certificate leaf, Wanted wanted, Map<Peer.Role, X509Certificate> authorities) {
            Path file = folder.resolve(NODE);
            Peer peer = CertificateNames.peer(leaf).orElse(null);
            if (peer == null) {
                problems.add(file + " has no node; expected one URI slipway://<cluster>/<role>/<name> among its"
                        + " subject alternative names");
                return null;
            }
            if (peer.role() != wanted.role) {
                problems.add(file + " is the certificate of " + peer + "; expected a"
                        + (wanted.role == Peer.Role.AGENT ? "n" : "") + " " + wanted.role.word() + "'s");
            }
            X509Certificate authority = authorities.get(peer.role());
            if (authority != null && !isSignedBy(leaf, authority)) {
                problems.add(file + " was not issued by " + authority(peer.role())
                        + " in the same folder: it belongs to another cluster or role;"
                        + " use the files of one cluster");
            }
            wanted.cluster
                    .filter(id -> !id.equals(peer.cluster()))
                    .ifPresent(id -> problems.add(file + " belongs to cluster '" + peer.cluster()
                            + "', but cluster-id is '" + id + "'; use the same cluster"));
            hosts(file, leaf, wanted.hosts);
            return peer;
        }

        private void hosts(Path file, X509Certificate leaf, List<String> wanted) {
            List<String> named =
                    CertificateNames.hosts(leaf).stream().map(Reader::plain).toList();
            for (String host : wanted.stream().distinct().toList()) {
                problems.check(
                        named.contains(plain(host)),
                        file + " is not valid for '" + host
                                + "', the address of this node; it is valid for " + String.join(", ", named)
                                + ". Issue a certificate for that name, or set hostname to a valid one");
            }
        }

        private static String plain(String host) {
            String lower = host.toLowerCase(Locale.ROOT);
            if (lower.indexOf(':') >= 0) {
                try {
                    return java.net.InetAddress.getByName(lower).getHostAddress();
                } catch (java.net.UnknownHostException e) {
                    return lower;
                }
            }
            return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
        }
    }
}
