package io.slipway.installerchecks;

import io.slipway.testing.Commands;
import io.slipway.testing.UserCache;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The root file system of new hosts, as an archive. Creating it takes a minute, so it is kept in the user's cache
 * folder, under the hash of its script. Without the cache it is created again.
 */
enum RootFileSystem {
    /** With its own Java 17, and a copy of the JDK that runs the tests. */
    DEBIAN_12("bookworm"),
    /** With Java 25, and a NetworkManager that is not enabled. */
    DEBIAN_13("trixie");

    private static final String RECIPE = "make-root";

    private final String suite;

    RootFileSystem(String suite) {
        this.suite = suite;
    }

    /** Returns the archive, and creates it if it is missing. */
    Path archive(Path folder) {
        String recipe = resource(RECIPE);
        Path kept = cache().resolve("root-" + hash(recipe).substring(0, 16) + ".tar.zst");
        if (!Files.exists(kept)) {
            make(script(folder, RECIPE), kept, folder);
        }
        return kept;
    }

    private void make(Path script, Path kept, Path folder) {
        Path building = folder.resolve("building");
        try {
            Files.createDirectories(building);
            Files.createDirectories(kept.getParent());
            Commands.attempt(
                            List.of(
                                    "unshare",
                                    "--mount",
                                    "sh",
                                    script.toString(),
                                    building.toString(),
                                    kept.toString(),
                                    suite,
                                    System.getProperty("java.home")),
                            "",
                            Map.of("DEBIAN_FRONTEND", "noninteractive"))
                    .orFail();
            try (Stream<Path> others = Files.list(kept.getParent())) {
                for (Path other : others.filter(file -> !file.equals(kept)).toList()) {
                    Files.delete(other);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            Commands.run("rm", "-rf", "--one-file-system", building.toString());
        }
    }

    private Path cache() {
        return UserCache.built("host-roots").resolve(suite);
    }

    /** Copies a program from this module's resources to {@code folder}. */
    static Path script(Path folder, String name) {
        try (InputStream in = RootFileSystem.class.getResourceAsStream("/" + name)) {
            Path file = folder.resolve(name);
            Files.copy(in, file, StandardCopyOption.REPLACE_EXISTING);
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String resource(String name) {
        try (InputStream in = RootFileSystem.class.getResourceAsStream("/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String hash(String text) {
        try {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }
}
