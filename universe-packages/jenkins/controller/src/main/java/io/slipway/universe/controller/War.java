package io.slipway.universe.controller;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.ZipException;

/**
 * The war that the agent fetched for the task.
 *
 * @param sum its SHA-256, in lower-case hexadecimal digits
 */
record War(Path file, String sum) {
    private static final int BUFFER = 1 << 16;

    /**
     * Finds the war.
     *
     * @param folder the folder with the war as its only file
     * @param sha256 the expected checksum; empty if it is not checked
     * @throws ControllerException if there is no war, or its checksum is wrong
     */
    static War in(Path folder, String sha256) throws IOException {
        List<Path> files;
        try (Stream<Path> walk = Files.walk(folder)) {
            files = walk.filter(Files::isRegularFile).toList();
        }
        if (files.size() != 1) {
            throw new ControllerException("expected the war as the only file in " + folder.toAbsolutePath() + ", found "
                    + files.size() + "; the option controller.war must be the URL of one file");
        }
        Path war = files.get(0);
        String actual = sha256(war);
        if (!sha256.isEmpty() && !actual.equals(sha256.toLowerCase(Locale.ROOT))) {
            throw new ControllerException("the war has the SHA-256 " + actual + ", expected " + sha256
                    + ": correct the option controller.sha256 or controller.war");
        }
        return new War(war, actual);
    }

    /** The version of Jenkins in its manifest; empty if there is none. */
    String version() throws IOException {
        try (JarFile jar = new JarFile(file.toFile())) {
            Manifest manifest = jar.getManifest();
            String value =
                    manifest == null ? null : manifest.getMainAttributes().getValue("Jenkins-Version");
            return value == null ? "" : value;
        } catch (ZipException e) {
            return ""; // starting it will fail with a clear message
        }
    }

    /** The SHA-256 in lower-case hexadecimal digits. */
    static String sha256(Path file) throws IOException {
        MessageDigest digest = digest();
        byte[] buffer = new byte[BUFFER];
        try (InputStream in = Files.newInputStream(file)) {
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                digest.update(buffer, 0, n);
            }
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    static MessageDigest digest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
