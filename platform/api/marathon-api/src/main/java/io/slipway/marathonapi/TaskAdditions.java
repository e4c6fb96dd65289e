package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.marathonapi.ValidationFailure.Violation;
import io.slipway.runtime.format.Since;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What Slipway adds to the definition of a task. In JSON these are fields of an app, of a container of a pod, and of
 * the {@code run} of a job. All three hold this record and pass it on to the launch, so a new field needs no change in
 * them. Defaults are not written.
 */
public record TaskAdditions(
        @Since(level = 2, feature = "a config file") List<ConfigFile> files,
        @Since(level = 3, feature = "building images") boolean buildImages) {
    /** A task as in Marathon. */
    public static final TaskAdditions NONE = new TaskAdditions(List.of(), false);

    /** Copies the list. */
    public TaskAdditions {
        files = List.copyOf(files);
    }

    /** Returns a copy with these files. */
    public TaskAdditions withFiles(List<ConfigFile> others) {
        return new TaskAdditions(others, buildImages);
    }

    /** Reads the fields from an object that has others too, without checking them. */
    public static TaskAdditions in(JsonNode json) {
        return read(new JsonFields("TaskAdditions", json, "", new Findings()));
    }

    static TaskAdditions read(JsonFields fields) {
        return new TaskAdditions(
                fields.objects(ConfigFile.FIELD, ConfigFile::read), fields.flagOrDefault("buildImages"));
    }

    void write(ObjectNode holder) {
        ConfigFile.write(files, holder);
        if (buildImages) {
            holder.put("buildImages", true);
        }
    }

    /** @param at the path of the object that has these fields */
    void check(String at, boolean hasImage, @Nullable String user, List<Violation> violations) {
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
