package io.slipway.installer.setup;

import io.slipway.backups.file.BackupKey;
import io.slipway.backups.file.SealingKey;
import io.slipway.installer.state.StateException;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.text.TextException;
import io.slipway.runtime.text.TextReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The part of a folder that neither git nor {@code apply} reads: the key of the backups, and the values of secrets
 * until the cluster has them.
 */
public record PrivateFiles(Path folder) {
    /** Relative to the folder. */
    static final String BACKUP_KEY = ".private/backup.key";

    private static final String SECRETS = ".private/secrets";

    /** Writes a file of the folder itself. */
    void write(String name, String text) {
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw failure(e);
        }
        WholeFile.writeText(folder.resolve(name), text);
    }

    /** Keeps the value of a secret for the cluster. */
    void keep(String path, String value) {
        writePrivate(folder.resolve(SECRETS).resolve(path), value + "\n");
    }

    /** Returns its file. */
    Path createBackupKey() {
        writePrivate(folder.resolve(".private/.gitignore"), "*\n");
        BackupKey.generate().write(folder.resolve(BACKUP_KEY));
        return folder.resolve(BACKUP_KEY);
    }

    private void writePrivate(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            Files.setPosixFilePermissions(folder.resolve(".private"), PosixFilePermissions.fromString("rwx------"));
            WholeFile.replacePrivate(folder.resolve(".private/.gitignore"), "*\n");
            WholeFile.replacePrivate(file, text);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** The public half of the key; empty if the user has moved it away. */
    public Optional<SealingKey> backupKey() {
        return Optional.of(folder.resolve(BACKUP_KEY))
                .filter(Files::exists)
                .map(file -> BackupKey.read(file).sealing());
    }

    /** Where the values of secrets wait, each in a file at its path. */
    public Path secretsFolder() {
        return folder.resolve(SECRETS);
    }

    /** The values that wait, by the paths of their secrets. */
    public Map<String, String> secrets() {
        Map<String, String> values = new TreeMap<>();
        if (Files.isDirectory(secretsFolder())) {
            try (Stream<Path> all = Files.walk(secretsFolder())) {
                // Not the copies that editors leave.
                for (Path file : all.filter(Files::isRegularFile)
                        .filter(one -> String.valueOf(one.getFileName()).matches("\\w[\\w.-]*"))
                        .toList()) {
                    values.put(
                            secretsFolder().relativize(file).toString(),
                            new TextReader().read(file).text().strip());
                }
            } catch (IOException | TextException e) {
                throw failure(e);
            }
        }
        return values;
    }

    /** Deletes the values, once the cluster works with them. */
    public void forgetSecrets() {
        try {
            for (Path file : Files.exists(secretsFolder()) ? FileTree.deepestFirst(secretsFolder()) : List.<Path>of()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private StateException failure(Exception e) {
        return new StateException("cannot use the folder " + folder + ": " + e + ". Check its permissions.");
    }
}
