package io.slipway.agent.secret;

import io.slipway.mesosapi.TaskFile;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;

/** Fills in the config files of one task. Not thread-safe. */
public final class FileContents {

    /** A small template can name a large secret many times. */
    private static final int MAX_BYTES = 16 << 20;

    private final Map<String, String> secrets;
    private final Map<String, String> variables;
    private long size;

    /** @param secrets values by path */
    public FileContents(Map<String, String> secrets, Map<String, String> variables) {
        this.secrets = secrets;
        this.variables = variables;
    }

    /** @throws IllegalArgumentException with a message for the task's owner */
    byte[] of(TaskFile file) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (TaskFile.Part part : file.parts()) {
            byte[] bytes = switch (part.kind()) {
                case TEXT -> part.value().getBytes(StandardCharsets.UTF_8);
                case BASE64 -> Base64.getMimeDecoder().decode(part.value());
                case SECRET -> value(file, "secret", part.value(), secrets);
                case VARIABLE -> value(file, "variable", part.value(), variables);
            };
            size += bytes.length;
            if (size > MAX_BYTES) {
                throw new IllegalArgumentException("with '" + file.path() + "' filled in, the files have more than "
                        + MAX_BYTES + " bytes; use large values less often");
            }
            content.writeBytes(bytes);
        }
        return content.toByteArray();
    }

    private static byte[] value(TaskFile file, String kind, String name, Map<String, String> values) {
        String value = values.get(name);
        if (value == null) {
            throw new IllegalArgumentException("the file '" + file.path() + "' needs the " + kind + " " + name
                    + ", which the task does not have; add it, or correct the template");
        }
        return value.getBytes(StandardCharsets.UTF_8);
    }
}
