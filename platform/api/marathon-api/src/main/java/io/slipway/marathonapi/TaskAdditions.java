package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.marathonapi.ValidationFailure.Violation;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What Slipway adds to the definition of a task. In JSON these are fields of an app, of a container of a pod, and of
 * the {@code run} of a job. All three hold this record and pass it on to the launch, so a new field needs no change in
 * them. Defaults are not written.
 */
public record TaskAdditions(List<ConfigFile> files, boolean buildImages, Optional<Identity> identity) {

    /**
     * The ID token that each task gets.
     *
     * @param seconds for how long one is valid
     */
    public record Identity(String audience, int seconds) {

        private static final int SECONDS_MIN = 10;
        private static final int SECONDS_MAX = 86_400;
        private static final int AUDIENCE_MAX = 256;

        private static Identity read(JsonFields fields) {
            return new Identity(fields.required("audience"), fields.integerOrDefault("lifetime"));
        }

        private void check(String at, List<Violation> violations) {
            if (audience.isBlank() || audience.length() > AUDIENCE_MAX) {
                violations.add(new Violation(at + "/audience", "expected 1 to " + AUDIENCE_MAX + " characters"));
            }
            if (seconds < SECONDS_MIN || seconds > SECONDS_MAX) {
                violations.add(new Violation(
                        at + "/lifetime", "is " + seconds + "; expected " + SECONDS_MIN + " s to 24 hours"));
            }
        }
    }

    /** A task as in Marathon. */
    public static final TaskAdditions NONE = new TaskAdditions(List.of(), false, Optional.empty());

    /** Copies the list. */
    public TaskAdditions {
        files = List.copyOf(files);
    }

    /** Returns a copy with these files. */
    public TaskAdditions withFiles(List<ConfigFile> others) {
        return new TaskAdditions(others, buildImages, identity);
    }

    /** Reads the fields from an object that has others too, without checking them. */
    public static TaskAdditions in(JsonNode json) {
        return read(new JsonFields("TaskAdditions", json, "", new Findings()));
    }

    static TaskAdditions read(JsonFields fields) {
        return new TaskAdditions(
                fields.objects(ConfigFile.FIELD, ConfigFile::read),
                fields.flagOrDefault("buildImages"),
                Optional.ofNullable(fields.object("identity", Identity::read)));
    }

    void write(ObjectNode holder) {
        ConfigFile.write(files, holder);
        if (buildImages) {
            holder.put("buildImages", true);
        }
        identity.ifPresent(one ->
                holder.putObject("identity").put("audience", one.audience()).put("lifetime", one.seconds()));
    }

    /** @param at the path of the object that has these fields */
    void check(String at, boolean hasImage, @Nullable String user, List<Violation> violations) {
        identity.ifPresent(one -> one.check(at + "/identity", violations));
        if (buildImages && hasImage) {
            violations.add(new Violation(
                    at + "/buildImages",
                    "needs a task without an image, which uses the buildah of its node; remove the image"));
        } else if (buildImages && user != null && !user.isEmpty()) {
            violations.add(new Violation(
                    at + "/buildImages",
                    "cannot be combined with the user '" + user
                            + "', because only a team's own user has further ids; remove the user"));
        }
    }
}
