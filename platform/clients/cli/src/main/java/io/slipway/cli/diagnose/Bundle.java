package io.slipway.cli.diagnose;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The collected files, and a list of what is missing. They are kept in memory until all secrets are known, and written
 * then. Not thread-safe.
 */
final class Bundle {
    /** Limits the memory and the size of the archive. */
    private static final long CHARS_MAX = 96L << 20;

    private final Redaction redaction = new Redaction();
    private final Map<String, String> texts = new LinkedHashMap<>();
    private final List<String> missing = new ArrayList<>();
    private long chars;

    /** Adds a text and removes its secrets. */
    void add(String name, String text) {
        String taken = redaction.take(text);
        if (chars + taken.length() > CHARS_MAX) {
            missing(name, "left out: the archive would have more than " + (CHARS_MAX >> 20) + " million characters");
            return;
        }
        chars += taken.length();
        texts.put(name, taken);
    }

    /** Adds an entry to the list of what is missing. */
    void missing(String name, String why) {
        missing.add(name + ": " + why);
    }

    /** Adds a secret, which is removed from all texts. */
    void learn(String secret) {
        redaction.learn(secret);
    }

    int size() {
        return texts.size();
    }

    List<String> missing() {
        return missing.stream().map(redaction::scrub).toList();
    }

    /**
     * Writes the archive with mode 0600.
     *
     * @param about begins {@code README.txt}, before the list of what is missing
     */
    void write(Path file, String about) throws IOException {
        boolean posix = file.getFileSystem().supportedFileAttributeViews().contains("posix");
        FileAttribute<?>[] owner = posix
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                }
                : new FileAttribute<?>[0];
        try (OutputStream out = Channels.newOutputStream(Files.newByteChannel(
                        file, EnumSet.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), owner));
                ZipOutputStream zip = new ZipOutputStream(out, StandardCharsets.UTF_8)) {
            put(zip, "README.txt", about + "\nMissing:\n" + list());
            for (Map.Entry<String, String> text : texts.entrySet()) {
                put(zip, text.getKey(), text.getValue());
            }
        }
    }

    private String list() {
        return missing.isEmpty() ? "  nothing is missing\n" : "  " + String.join("\n  ", missing) + "\n";
    }

    private void put(ZipOutputStream zip, String name, String text) throws IOException {
        zip.putNextEntry(new ZipEntry(redaction.scrub(name)));
        zip.write(redaction.scrub(text).getBytes(StandardCharsets.UTF_8));
        zip.closeEntry();
    }
}
