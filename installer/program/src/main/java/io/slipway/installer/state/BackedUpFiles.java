package io.slipway.installer.state;

import io.slipway.backups.file.InstallerFiles;
import io.slipway.backups.file.SealingKey;
import io.slipway.client.Backups;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The installer's part of the cluster's backups. It is encrypted only for a key that the user has named to the
 * installer, so neither a master nor another admin can obtain the root's key by changing the schedule.
 *
 * @param named the files that {@code cluster.yaml} names, by their setting
 */
public record BackedUpFiles(StateFolder state, Path clusterYaml, Map<String, Path> named) {
    private static final String KEY = "backup-key.pub";
    private static final String SENT = "backup-sent";
    private static final Set<String> LEFT_OUT = Set.of(
            "archives", "backups", "logs", "journal.log", "lock", "admin-password", SENT, StateFolder.GENERATIONS);

    /** Empty until {@link #useKey} was called for this cluster. */
    public Optional<SealingKey> key() {
        return state.read(KEY).map(SealingKey::new);
    }

    /** Remembers the key. */
    public void useKey(SealingKey key) {
        state.write(KEY, key.hex());
    }

    /** Whether backups are in use, and a file has changed since {@link #send}. */
    public boolean haveChanged() {
        return key().isPresent()
                && !state.read(SENT).equals(Optional.of(collect().digest()));
    }

    /** Without a key it only tells the cluster that backups would need these files. */
    public void send(Backups backups) {
        Optional<SealingKey> key = key();
        if (key.isEmpty()) {
            backups.keepInstallerFiles("", new byte[0]);
            return;
        }
        InstallerFiles files = collect();
        backups.keepInstallerFiles(key.get().id(), files.seal(key.get()));
        state.write(SENT, files.digest());
    }

    /** The files, encrypted; empty without a key. */
    public Optional<byte[]> sealed() {
        return key().map(key -> collect().seal(key));
    }

    /** Replaces the files by those of another copy. Those that differ are first saved below {@code aside}. */
    public List<String> replaceBy(InstallerFiles other, Path aside) {
        Path base = state.path().resolve("../..").normalize();
        Map<String, byte[]> outdated = new TreeMap<>(collect().files());
        outdated.entrySet()
                .removeIf(file -> Arrays.equals(file.getValue(), other.files().get(file.getKey())));
        new InstallerFiles(outdated).writeMissing(aside);
        Map<String, byte[]> wanted = new TreeMap<>(other.files());
        byte[] yaml = wanted.remove(InstallerFiles.CLUSTER_YAML);
        try {
            for (String name : outdated.keySet()) {
                Path file = base.resolve(name);
                byte[] content = wanted.get(name);
                if (content != null && Files.exists(file)) {
                    WholeFile.replace(file, WholeFile.PRIVATE, out -> out.write(content));
                } else if (file.startsWith(state.path())) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (IOException e) {
            throw new StateException("cannot replace the installer's files: " + e + ". Run the command again.");
        }
        new InstallerFiles(wanted).writeMissing(base);
        if (yaml != null) {
            WholeFile.writeText(clusterYaml, new String(yaml, StandardCharsets.UTF_8));
        }
        return List.copyOf(outdated.keySet());
    }

    private InstallerFiles collect() {
        Path base = state.path().resolve("../..").normalize();
        Map<String, byte[]> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(state.path(), FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                if (!LEFT_OUT.contains(state.path().relativize(file).getName(0).toString())) {
                    files.put(base.relativize(file).toString(), Files.readAllBytes(file));
                }
            }
            for (Map.Entry<String, Path> setting : named.entrySet()) {
                Path file = setting.getValue().toAbsolutePath().normalize();
                Path place = file.startsWith(base)
                        ? file
                        : state.path().resolve("copies").resolve(setting.getKey());
                files.put(base.relativize(place).toString(), Files.readAllBytes(file));
            }
            if (Files.exists(clusterYaml)) { // not with --local
                files.put(InstallerFiles.CLUSTER_YAML, Files.readAllBytes(clusterYaml));
            }
        } catch (IOException | UncheckedIOException e) {
            throw new StateException("cannot read the installer's files for the backups: " + e);
        }
        return new InstallerFiles(files);
    }
}
