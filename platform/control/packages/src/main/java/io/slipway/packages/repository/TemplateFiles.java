package io.slipway.packages.repository;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Puts files into a template: <code>{{> start.sh}}</code> stands for the text of {@code files/start.sh}, escaped for a
 * JSON string. That happens when the source is read, so repositories have ordinary templates.
 */
public final class TemplateFiles {
    /** Beside the template. */
    public static final String FOLDER = "files";

    private static final Pattern TAG = Pattern.compile("\\{\\{>\\s*([A-Za-z0-9][A-Za-z0-9._-]*)\\s*}}");
    private static final int BYTES_MAX = 100_000;

    private TemplateFiles() {}

    /** @throws IllegalArgumentException if a file is missing, or all together are too large */
    public static byte[] inserted(byte[] template, Path release) throws IOException {
        Path folder = release.resolve(FOLDER);
        if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
            return template;
        }
        // One character for each byte, so that the rest stays as it is.
        Matcher tags = TAG.matcher(new String(template, StandardCharsets.ISO_8859_1));
        StringBuilder result = new StringBuilder();
        long bytes = 0;
        while (tags.find()) {
            Path file = folder.resolve(tags.group(1));
            if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                throw new IllegalArgumentException(FOLDER + "/" + tags.group(1) + " is missing, or not a regular file");
            }
            bytes += Files.size(file);
            if (bytes > BYTES_MAX) {
                throw new IllegalArgumentException("the inserted files have more than " + BYTES_MAX + " bytes");
            }
            String escaped = String.valueOf(
                    JsonStringEncoder.getInstance().quoteAsString(Files.readString(file, StandardCharsets.ISO_8859_1)));
            tags.appendReplacement(result, Matcher.quoteReplacement(escaped.replace("{", "\\u007b")));
        }
        return tags.appendTail(result).toString().getBytes(StandardCharsets.ISO_8859_1);
    }
}
