package io.slipway.certificates;

import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * The files of a {@code tls-folder}, or some of them.
 *
 * @param files in the order in which they are written
 */
public record TlsFiles(List<Entry> files) {
    /** The root certificate. */
    public static final String CA = "ca.pem";
    /** The certificate of the authority for masters. */
    public static final String MASTERS_CA = "masters-ca.pem";
    /** The key of the authority for masters; only on masters, which renew their certificates with it. */
    public static final String MASTERS_CA_KEY = "masters-ca.key";

    /** The certificate of the authority for agents. */
    public static final String AGENTS_CA = "agents-ca.pem";
    /** The key of the authority for agents; only on masters. */
    public static final String AGENTS_CA_KEY = "agents-ca.key";
    /** The node's certificate, followed by that of its authority. */
    public static final String NODE = "node.pem";
    /** The node's key. */
    public static final String NODE_KEY = "node.key";

    public TlsFiles {
        files = List.copyOf(files);
    }

    /**
     * A file.
     *
     * @param secret whether only its owner may read it
     */
    public record Entry(String name, String text, boolean secret) {
        /** Its content. */
        public byte[] bytes() {
            return text.getBytes(StandardCharsets.US_ASCII);
        }

        /** The file mode for chmod, such as {@code 0600}. */
        public String mode() {
            return secret ? "0600" : "0644";
        }

        @Override
        public String toString() {
            return name;
        }
    }

    /**
     * Writes the files to {@code folder}, which is created if necessary, with access for its owner only. Each file is
     * replaced atomically.
     *
     * @throws CertificateException if they cannot be written
     */
    public void write(Path folder) {
        try {
            makeFolder(folder);
            for (Entry file : files) {
                WholeFile.replace(
                        folder.resolve(file.name),
                        file.secret ? WholeFile.PRIVATE : "rw-r--r--",
                        out -> out.write(file.bytes()));
            }
        } catch (IOException e) {
            throw new CertificateException("cannot write certificates to " + folder + ": " + e, e);
        }
    }

    private static void makeFolder(Path folder) throws IOException {
        if (folder.getParent() != null) {
            Files.createDirectories(folder.getParent());
        }
        try {
            Files.createDirectory(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(folder)) {
                throw e;
            }
        }
    }
}
