package io.slipway.universe.registry;

import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.process.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/** A certificate that the registry signs itself. Nodes get it from the masters, and trust it at its addresses. */
record OwnCertificate(KeyStore keys) {

    /** Keytool needs one. The file's mode protects the key. */
    static final String PASSWORD = "registry";

    private static final String ALIAS = "registry";

    /** It outlives the cluster, because those who have copied it would not learn of a new one. */
    private static final int DAYS = 30 * 365;

    /** Returns the one in a folder for these addresses, and makes it if there is none. Blocks. */
    static OwnCertificate in(Path folder, List<String> addresses) throws IOException, InterruptedException {
        String names = addresses.stream()
                .map(address -> address.replaceFirst(":[0-9]+$", ""))
                .distinct()
                .map(host -> (host.matches("[0-9.]+|.*:.*") ? "ip:" : "dns:") + host)
                .collect(Collectors.joining(","));
        Path file = folder.resolve(Sha256.of(names) + ".p12");
        if (!Files.exists(file)) {
            Files.createDirectories(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            make(file, names);
        }
        try {
            return new OwnCertificate(KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray()));
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot read " + file + "; delete it to get a new certificate", e);
        }
    }

    private static void make(Path file, String names) throws IOException, InterruptedException {
        Path next = file.resolveSibling("next.p12");
        Files.deleteIfExists(next);
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-J-Xmx32m"));
        command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1", "-alias", ALIAS));
        command.addAll(List.of("-dname", "CN=Slipway registry", "-ext", "san=" + names, "-ext", "eku=serverAuth"));
        command.addAll(List.of("-startdate", "-1d", "-validity", String.valueOf(DAYS)));
        command.addAll(List.of("-keystore", next.toString(), "-storepass", PASSWORD));
        Subprocess.Result keytool = Subprocess.of(command).mergeErrors().run();
        if (!keytool.ok()) {
            throw new IOException("cannot make a certificate for " + names + ": "
                    + keytool.output().strip());
        }
        WholeFile.commit(next, file);
    }

    /** The certificate, without its key. */
    String pem() throws IOException {
        try {
            byte[] encoded = keys.getCertificate(ALIAS).getEncoded();
            return "-----BEGIN CERTIFICATE-----\n"
                    + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(encoded)
                    + "\n-----END CERTIFICATE-----\n";
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }
}
