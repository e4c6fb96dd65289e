package io.slipway.backups.file;

import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the installer needs to manage a cluster. It seals them itself, so masters cannot read the keys among them.
 *
 * @param files by their path below the folder of {@code cluster.yaml}
 */
public record InstallerFiles(Map<String, byte[]> files) {
    /** The name of the cluster's description, whatever the user has called it. */
    public static final String CLUSTER_YAML = "cluster.yaml";

    /** @throws BackupException if a path leaves the folder */
    public InstallerFiles {
        files = Collections.unmodifiableMap(new TreeMap<>(files));
        for (String name : files.keySet()) {
            if (Stream.of(name.split("/", -1)).anyMatch(Set.of("", ".", "..")::contains)) {
                throw new BackupException(
                        "the installer's file '" + name + "' is not below the folder of cluster.yaml");
            }
        }
    }

    /** Decrypts what {@link #seal} has returned. @throws BackupException if it is damaged, or the key is wrong */
    public static InstallerFiles open(byte[] sealed, BackupKey key) {
        return new InstallerFiles(Envelope.open(sealed, "of the installer's files", Optional.of(key)));
    }

    /** Encrypts them. */
    public byte[] seal(SealingKey key) {
        return Envelope.seal(files, key, BackupKey.generate());
    }

    /** Changes with any name or content. */
    public String digest() {
        return Sha256.of(files.entrySet().stream()
                .map(file -> Sha256.of(file.getValue()) + file.getKey())
                .collect(Collectors.joining("\n")));
    }

    /** Writes the files that the folder lacks, for their owner only, and returns their names. */
    public List<String> writeMissing(Path folder) {
        List<String> written = new ArrayList<>();
        files.forEach((name, content) -> {
            Path file = folder.toAbsolutePath().resolve(name);
            if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                write(file, content);
                written.add(name);
            }
        });
        return written;
    }

    private static void write(Path file, byte[] content) {
        try {
            Path parent = Objects.requireNonNull(file.getParent());
            if (!Files.isDirectory(parent)) {
                Files.createDirectories(
                        parent, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            }
            WholeFile.replace(file, WholeFile.PRIVATE, out -> out.write(content));
        } catch (IOException e) {
            throw new BackupException("cannot write " + file, e);
        }
    }
}
