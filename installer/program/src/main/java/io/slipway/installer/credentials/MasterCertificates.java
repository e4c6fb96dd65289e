package io.slipway.installer.credentials;

import io.slipway.certificates.ClusterCa;
import io.slipway.certificates.MasterRenewal;
import io.slipway.certificates.TlsFiles;
import io.slipway.http.tls.CertificateNames;
import io.slipway.installer.plan.Node;
import io.slipway.installer.plan.Secrets.TlsFile;
import io.slipway.runtime.pem.Pem;
import io.slipway.runtime.text.ClusterDomains;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The certificates and keys of the masters. They are saved, so that a repeated deployment uses the same ones. A new
 * certificate is issued if there is none, after two thirds of its lifetime, and if the master's addresses change.
 */
final class MasterCertificates {

    private static final List<String> FILES = List.of(
            TlsFiles.CA,
            TlsFiles.MASTERS_CA,
            TlsFiles.AGENTS_CA,
            TlsFiles.AGENTS_CA_KEY,
            TlsFiles.NODE_KEY,
            TlsFiles.NODE);

    private final ClusterCa ca;
    private final Path folder;
    private final Clock clock;

    /** @param folder with a folder for each master */
    MasterCertificates(ClusterCa ca, Path folder, Clock clock) {
        this.ca = ca;
        this.folder = folder;
        this.clock = clock;
    }

    /** The files for the {@code tls-folder} of a master. */
    List<TlsFile> of(Node master, Optional<String> shared) {
        Path own = folder.resolve(master.memberId());
        List<String> hosts =
                Stream.concat(hosts(master).stream(), shared.stream()).toList();
        try {
            Path certificate = own.resolve(TlsFiles.NODE);
            if (!isValid(certificate, hosts, clock.now())) {
                Files.deleteIfExists(certificate); // the certificate is written last: if it exists, so does the key
                ca.issueMaster(master.memberId(), hosts, MasterRenewal.VALIDITY).write(own);
            }
            List<TlsFile> files = new ArrayList<>();
            for (String name : FILES) {
                files.add(new TlsFile(name, Files.readString(own.resolve(name)), name.endsWith(".key")));
            }
            ca.renewalKey().files().forEach(key -> files.add(new TlsFile(key.name(), key.text(), key.secret())));
            return List.copyOf(files);
        } catch (IOException e) {
            throw new UncheckedIOException("the files of " + master.address() + " in " + own + ": " + e, e);
        }
    }

    /** The addresses and names by which others reach a master, and those for use on its own machine. */
    static List<String> hosts(Node master) {
        return Stream.concat(
                        Stream.of(master.address(), master.spec().address(), "127.0.0.1", "localhost"),
                        ClusterDomains.ofMasters().stream())
                .distinct()
                .toList();
    }

    private static boolean isValid(Path certificate, Collection<String> hosts, Instant now) throws IOException {
        if (!Files.exists(certificate)) {
            return false;
        }
        try {
            return isValid(Pem.certificates(Files.readString(certificate)).get(0), hosts, now);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /**
     * Whether a certificate can still be used: less than two thirds of its lifetime have passed, and it is for these
     * hosts.
     */
    static boolean isValid(X509Certificate certificate, Collection<String> hosts, Instant now) {
        return now.isBefore(Pem.renewal(certificate))
                && plain(CertificateNames.hosts(certificate)).equals(plain(hosts));
    }

    private static Set<String> plain(Collection<String> hosts) {
        return hosts.stream().map(MasterCertificates::plain).collect(Collectors.toSet());
    }

    /** An IPv6 address can be written in several ways. */
    private static String plain(String host) {
        try {
            return host.contains(":") ? InetAddress.getByName(host).getHostAddress() : host.toLowerCase(Locale.ROOT);
        } catch (UnknownHostException e) {
            return host;
        }
    }
}
