package io.slipway.cli.backup;

import io.slipway.backups.store.BackupLocation;
import io.slipway.backups.store.BackupStore;
import io.slipway.backups.store.StoredBackup;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.S3Options;
import io.slipway.client.Backups;
import io.slipway.client.SlipwayClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Where a command reads backups: through the leader, or directly from the location in {@code --from}. */
final class BackupSource {
    @Option(
            names = "--from",
            paramLabel = "LOCATION",
            description = "Read this local folder or s3://bucket/folder, without a cluster.")
    private String from = "";

    @Mixin
    private S3Options s3 = new S3Options();

    boolean isGiven() {
        return !from.isEmpty();
    }

    Optional<BackupLocation> location() {
        return isGiven() ? Optional.of(s3.location(from)) : Optional.empty();
    }

    List<StoredBackup> list(Supplier<SlipwayClient> cluster) {
        if (!isGiven()) {
            return cluster.get().backups().list().stream()
                    .flatMap(file -> StoredBackup.parse(file.name(), file.bytes()).stream())
                    .toList();
        }
        if (!from.contains("://") && !Files.isDirectory(Path.of(from))) {
            throw CommandException.usage(
                    "--from " + from + " is no folder on this machine; expected a folder or s3://bucket/folder");
        }
        try (BackupStore store = s3.location(from).open()) {
            return store.backups();
        }
    }

    /** Never guesses between clusters that share a location. */
    String newest(Supplier<SlipwayClient> cluster) {
        Optional<String> series = isGiven()
                ? Optional.empty()
                : cluster.get().backups().status().schedule().map(Backups.Schedule::series);
        Map<String, String> newest = new LinkedHashMap<>();
        list(cluster).stream()
                .filter(backup -> series.map(backup.series()::equals).orElse(true))
                .forEach(backup -> newest.putIfAbsent(backup.series(), backup.name()));
        if (newest.size() > 1) {
            throw CommandException.usage(
                    from + " has backups of several clusters; name one of " + String.join(", ", newest.values()));
        }
        return newest.values().stream()
                .findFirst()
                .orElseThrow(() -> new CommandException(
                        isGiven()
                                ? "there are no backups in " + from + "; check the folder"
                                : "the leader finds no backups; take one with 'slipway backup run'"));
    }

    byte[] read(String name, Supplier<SlipwayClient> cluster) {
        if (!isGiven()) {
            return cluster.get().backups().download(name);
        }
        try (BackupStore store = s3.location(from).open()) {
            return store.get(name);
        }
    }
}
