package io.slipway.installer.release;

import io.slipway.installer.plan.BundledJava;
import io.slipway.installer.plan.ReleaseId;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.process.Subprocess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * A release archive.
 *
 * @param file on this machine
 */
public record ReleaseArchive(Path file, ReleaseId id) {
    private static final int DIGITS = 12;
    private static final int BUFFER_BYTES = 1 << 16;

    /**
     * An archive from {@code ./slipway dist}.
     *
     * @throws ReleaseException if it is not one
     */
    public static ReleaseArchive of(Path file) {
        if (!Files.isReadable(file)) {
            throw missing(file);
        }
        List<String> names = names(file);
        String top = names.isEmpty() ? "" : names.get(0).replaceAll("/.*", "");
        if (!names.contains(top + "/bin/slipway")) {
            throw new ReleaseException(file + " is not a Slipway archive: it does not contain bin/slipway");
        }
        Optional<BundledJava> java = names.contains(top + "/jre/bin/java")
                ? Optional.of(
                        BundledJava.of(names.contains(top + "/jre/release") ? text(file, top + "/jre/release") : ""))
                : Optional.empty();
        String digest = digest(file);
        return new ReleaseArchive(file, new ReleaseId(id(file, top, digest), digest, java));
    }

    static ReleaseException missing(Path file) {
        return new ReleaseException("there is no archive " + file + "; build one with './slipway dist'");
    }

    static List<String> names(Path file) {
        return output(List.of("tar", "-tzf", file.toString()));
    }

    static String text(Path file, String name) {
        return String.join("\n", output(List.of("tar", "-xzOf", file.toString(), name)));
    }

    /**
     * Archives that were packed here are named after their content; others are identified by the digest of the archive.
     */
    private static String id(Path file, String top, String digest) {
        String name = String.valueOf(file.getFileName()).replace(".tar.gz", "").replaceFirst("^slipway-", "");
        boolean named = top.equals(".") && name.matches(".*-[0-9a-f]{" + DIGITS + "}");
        return named
                ? name
                : (top.equals(".") ? name : top.replaceFirst("^slipway-", "")) + "-" + digest.substring(0, DIGITS);
    }

    /**
     * Packs the distribution in a folder; only once for the same content.
     *
     * @param folder with {@code bin/slipway}
     * @param store folder for archives
     */
    public static ReleaseArchive pack(Path folder, Path store) {
        return of(packed(folder, store));
    }

    static Path packed(Path folder, Path store) {
        if (!Files.isRegularFile(folder.resolve("bin/slipway"))) {
            throw new ReleaseException(folder
                    + " is not a distribution: it does not contain bin/slipway. Use an archive from './slipway dist'.");
        }
        String content = builtDigest(folder).orElseGet(() -> contentDigest(folder));
        Path named = store.resolve("slipway-" + version(folder) + "-" + content.substring(0, DIGITS) + ".tar.gz");
        if (!Files.isReadable(named)) {
            packInto(folder, named);
        }
        return named;
    }

    private static void packInto(Path folder, Path target) {
        try {
            makeStore(target.getParent() == null ? Path.of(".") : target.getParent());
            WholeFile.replace(target, WholeFile.PRIVATE, file -> {
                try (OutputStream packed = new Quick(file)) {
                    run(List.of("tar", "-cf", "-", "--exclude=./cds", "-C", folder.toString(), "."), packed);
                }
            });
        } catch (IOException e) {
            throw new ReleaseException("cannot pack the distribution into " + target + ": " + e);
        }
    }

    static void makeStore(Path store) throws IOException {
        Files.createDirectories(store);
        Files.setPosixFilePermissions(store, PosixFilePermissions.fromString("rwx------"));
    }

    /** Most of the content is already compressed, in jars. */
    private static final class Quick extends GZIPOutputStream {
        Quick(OutputStream out) throws IOException {
            super(out, BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }

    private static String version(Path folder) {
        String[] words = builtAs(folder);
        return words.length > 1 && words[1].matches("[0-9A-Za-z.-]+") ? words[1] : "build";
    }

    /** The digest of the contents, as saved by {@code dist}. */
    private static Optional<String> builtDigest(Path folder) {
        String[] words = builtAs(folder);
        return words.length > 2 && words[2].matches("sha256:[0-9a-f]{64}")
                ? Optional.of(words[2].substring(words[2].indexOf(':') + 1))
                : Optional.empty();
    }

    /** The words in the file {@code release}, which {@code dist} creates; empty if there is none. */
    private static String[] builtAs(Path folder) {
        Path file = folder.resolve("release");
        try {
            return Files.isReadable(file)
                    ? Files.readString(file, StandardCharsets.UTF_8).split("\\s+", -1)
                    : new String[0];
        } catch (IOException e) {
            throw new ReleaseException("cannot read " + file + ": " + e);
        }
    }

    /** A digest of names and contents that does not depend on file times. */
    private static String contentDigest(Path folder) {
        MessageDigest digest = Sha256.digest();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                String name = folder.relativize(file).toString();
                if (!name.startsWith("cds/")) {
                    digest.update((name + "\n" + digest(file) + "\n").getBytes(StandardCharsets.UTF_8));
                }
            }
        } catch (IOException e) {
            throw new ReleaseException("cannot read the distribution " + folder + ": " + e);
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    static String digest(Path file) {
        MessageDigest digest = Sha256.digest();
        try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
            in.transferTo(java.io.OutputStream.nullOutputStream());
        } catch (IOException e) {
            throw new ReleaseException("cannot read " + file + ": " + e);
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    private static List<String> output(List<String> command) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        run(command, out);
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }

    private static void run(List<String> command, OutputStream to) {
        try {
            Subprocess.Result tar = Subprocess.of(command).run(output -> output.transferTo(to));
            if (!tar.ok()) {
                throw new ReleaseException(String.join(" ", command) + " failed: "
                        + tar.errors().strip().toLowerCase(Locale.ROOT));
            }
        } catch (IOException e) {
            throw new ReleaseException("cannot run tar, or save its output: " + e.getMessage());
        }
    }
}
