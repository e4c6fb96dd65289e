package io.slipway.mesosapi;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A file that the agent writes before it starts a task. An addition to Mesos.
 *
 * @param path absolute in the task's image, or relative to its sandbox
 * @param parts its content, in order
 * @param mode its permissions
 * @param owner {@code user} or {@code user:group} of the image; null for the task's user
 */
public record TaskFile(
        String path, List<Part> parts, int mode, @Nullable String owner) {

    /** @throws IllegalArgumentException if the path leads elsewhere, or the mode has more than permissions */
    public TaskFile {
        parts = List.copyOf(parts);
        if (!CommandSecrets.isFile(path.startsWith("/") ? path.substring(1) : path)) {
            throw new IllegalArgumentException("'" + path + "' is not the path of a file; expected no . or .. in it");
        }
        if (mode < 0 || mode > 0777) {
            throw new IllegalArgumentException(
                    "the mode of '" + path + "' is 0" + Integer.toOctalString(mode) + "; expected at most 0777");
        }
    }

    /** A piece of the content. */
    public record Part(Kind kind, String value) {}

    /** What the value of a part is. */
    public enum Kind {
        TEXT,
        BASE64,
        /** The path of a secret. */
        SECRET,
        /** The name of a variable of the task. */
        VARIABLE
    }

    /** Whether it is mounted into the image. */
    public boolean isMounted() {
        return path.startsWith("/");
    }

    /** The paths of the secrets in it. */
    public List<String> secrets() {
        return parts.stream()
                .filter(part -> part.kind == Kind.SECRET)
                .map(Part::value)
                .toList();
    }

    /** A copy with only the references to secrets, which is all that masters need to know of a running task. */
    public TaskFile withoutContent() {
        return new TaskFile(
                path,
                parts.stream()
                        .filter(part -> part.kind == Kind.SECRET)
                        .distinct()
                        .toList(),
                mode,
                owner);
    }
}
