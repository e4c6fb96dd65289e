package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A file whose content is part of a definition. Each task gets a copy of its own.
 *
 * @param path absolute in the image, or relative to the sandbox
 * @param value what {@code source} says
 * @param mode permissions in octal digits; null for the default
 * @param owner {@code user} or {@code user:group} of the image, as names or numbers; null for the task's user
 */
public record ConfigFile(
        String path,
        Source source,
        String value,
        @Nullable String mode,
        @Nullable String owner) {

    /** The list of them in an app, in a container of a pod, and in the {@code run} of a job. */
    public static final String FIELD = "files";

    /** The most files in such a list. */
    public static final int MAX_FILES = 256;

    /** The most bytes in such a list, without the values of secrets. */
    public static final int MAX_BYTES = 1 << 20;

    /** In a template: group 1 is {@code secret} or {@code env}, group 2 the name. Other braces are plain text. */
    public static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{ *+(secret|env)\\.([^\\s{}]++) *+}}");

    /** Where the content comes from. */
    public enum Source {
        /** Text, as it is. */
        CONTENT,
        /** Any bytes. */
        BASE64,
        /** The name of one of the definition's secrets. */
        SECRET,
        /** Text with placeholders. */
        TEMPLATE;

        /** Its field in JSON. */
        public String field() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The names of the definition's secrets that it contains. */
    public List<String> secrets() {
        return source == Source.SECRET ? List.of(value) : placeholders("secret");
    }

    List<String> placeholders(String kind) {
        return source != Source.TEMPLATE
                ? List.of()
                : PLACEHOLDER
                        .matcher(value)
                        .results()
                        .filter(found -> found.group(1).equals(kind))
                        .map(found -> found.group(2))
                        .distinct()
                        .toList();
    }

    /** The bits of its mode. By default only the owner can read a file with secrets. */
    public int permissions() {
        return mode != null ? Integer.parseInt(mode, 8) : secrets().isEmpty() ? 0644 : 0600;
    }

    /**
     * The value as bytes.
     *
     * @throws IllegalArgumentException if it should be base64 and is not
     */
    public byte[] bytes() {
        return source == Source.BASE64
                ? Base64.getDecoder().decode(value.replaceAll("\\s", ""))
                : value.getBytes(StandardCharsets.UTF_8);
    }

    static ConfigFile read(JsonFields fields) {
        List<Source> given = Stream.of(Source.values())
                .filter(one -> fields.has(one.field()))
                .toList();
        if (fields.has("from") || fields.has("templateFrom")) {
            fields.findings()
                    .broken(
                            fields.path(),
                            "names a local file, which only the slipway command can read;"
                                    + " send its text as content or template");
        } else if (given.size() != 1) {
            fields.findings().broken(fields.path(), "needs exactly one of content, base64, secret and template");
        }
        Source source = given.isEmpty() ? Source.CONTENT : given.get(0);
        JsonNode mode = fields.get("mode");
        if (mode != null && !mode.isTextual()) {
            // YAML reads 0644 as 420 or as 644, depending on its version.
            fields.wrong("mode", "is " + mode + "; expected octal digits in quotes, such as \"0644\"");
        }
        JsonNode owner = fields.get("owner");
        return new ConfigFile(
                fields.required("path"),
                source,
                fields.text(source.field(), ""),
                mode == null ? null : mode.textValue(),
                owner != null && owner.isInt() ? owner.asText() : fields.text("owner"));
    }

    static void write(List<ConfigFile> files, ObjectNode holder) {
        for (ConfigFile file : files) {
            ObjectNode json = holder.withArrayProperty(FIELD).addObject();
            json.put("path", file.path).put(file.source.field(), file.value);
            AppJson.put(json, "mode", file.mode);
            AppJson.put(json, "owner", file.owner);
        }
    }
}
