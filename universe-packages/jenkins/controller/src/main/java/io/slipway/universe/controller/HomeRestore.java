package io.slipway.universe.controller;

import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.Enumeration;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Restores a backup of {@link HomeBackup} into an empty home, after checking that it is complete and unchanged. */
final class HomeRestore {
    private static final String PARTIAL = ".restoring";

    private HomeRestore() {}

    /** @throws ControllerException if a file is missing or was changed */
    static void from(Path backup, Path home) throws IOException {
        Path partial = home.resolve(PARTIAL);
        remove(partial);
        Files.createDirectories(partial);
        try (ZipFile zip = new ZipFile(backup.toFile())) {
            for (Enumeration<? extends ZipEntry> all = zip.entries(); all.hasMoreElements(); ) {
                ZipEntry entry = all.nextElement();
                Path file = partial.resolve(entry.getName()).normalize();
                if (!file.startsWith(partial)) {
                    throw new ControllerException(
                            backup + " has the entry '" + entry.getName() + "', which is outside of the home");
                }
                Files.createDirectories(file.getParent());
                try (InputStream in = zip.getInputStream(entry)) {
                    Files.copy(in, file);
                }
            }
        }
        check(backup, partial);
        dropNodesOfPools(partial.resolve("nodes"));
        protect(partial.resolve("secrets"));
        List<Path> top;
        try (Stream<Path> files = Files.list(partial)) {
            // config.xml, which marks a complete home, is moved last, so that an interrupted restore starts again.
            top = files.sorted(Comparator.comparing(file -> file.endsWith("config.xml")))
                    .toList();
        }
        for (Path file : top) {
            remove(home.resolve(file.getFileName()));
            WholeFile.commit(file, home.resolve(file.getFileName()));
        }
        remove(partial);
    }

    private static void check(Path backup, Path partial) throws IOException {
        Path sums = partial.resolve(HomeBackup.SUMS);
        if (!Files.exists(sums)) {
            throw new ControllerException(
                    backup + " is not a backup of a controller, or it is incomplete: it has no " + HomeBackup.SUMS);
        }
        for (String line : Files.readAllLines(sums)) {
            Path file = partial.resolve(line.substring(line.indexOf("  ") + 2));
            if (!Files.exists(file) || !line.startsWith(War.sha256(file))) {
                throw new ControllerException(backup + " is damaged: the checksum of " + partial.relativize(file)
                        + " is wrong; use another backup");
            }
        }
        Files.delete(sums);
    }

    /** Their agents belong to the earlier controller, and a pool only deletes its own nodes. Pools create new ones. */
    private static void dropNodesOfPools(Path nodes) throws IOException {
        if (!Files.isDirectory(nodes)) {
            return;
        }
        try (Stream<Path> all = Files.list(nodes)) {
            for (Path node : all.toList()) {
                if (node.getFileName().toString().matches("slipway-(signpost\\..+|.+-[0-9a-f]{8})")) {
                    remove(node);
                }
            }
        }
    }

    /** Only Jenkins may read its keys. */
    private static void protect(Path secrets) throws IOException {
        if (Files.exists(secrets)) {
            Files.setPosixFilePermissions(secrets, PosixFilePermissions.fromString("rwx------"));
        }
    }

    private static void remove(Path path) throws IOException {
        if (!Files.exists(path)) {
            return;
        }
        try (Stream<Path> all = Files.walk(path)) {
            for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(each);
            }
        }
    }
}
