package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.runtime.format.Since;
import java.util.List;

/**
 * What Slipway adds to the definition of a task. In JSON these are fields of an app, of a container of a pod, and of
 * the {@code run} of a job. All three hold this record and pass it on to the launch, so a new field needs no change in
 * them. Defaults are not written.
 */
public record TaskAdditions(
        @Since(level = 2, feature = "a config file") List<ConfigFile> files) {
    /** A task as in Marathon. */
    public static final TaskAdditions NONE = new TaskAdditions(List.of());

    /** Copies the list. */
    public TaskAdditions {
        files = List.copyOf(files);
    }

    /** Returns a copy with these files. */
    public TaskAdditions withFiles(List<ConfigFile> others) {
        return new TaskAdditions(others);
    }

    /** Reads the fields from an object that has others too, without checking them. */
    public static TaskAdditions in(JsonNode json) {
        return read(new JsonFields("TaskAdditions", json, "", new Findings()));
    }

    static TaskAdditions read(JsonFields fields) {
        return new TaskAdditions(fields.objects(ConfigFile.FIELD, ConfigFile::read));
    }

    void write(ObjectNode holder) {
        ConfigFile.write(files, holder);
    }
}
