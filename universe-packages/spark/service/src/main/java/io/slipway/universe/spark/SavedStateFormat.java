package io.slipway.universe.spark;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slipway.universe.framework.StateFile;
import java.io.IOException;
import java.nio.file.Path;

/** The service's state as JSON. */
final class SavedStateFormat implements StateFile.Format<SavedState> {
    private static final ObjectMapper JSON =
            new ObjectMapper().configure(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, false);

    /** The file of the state in a folder. */
    static StateFile<SavedState> file(Path folder) {
        return new StateFile<>(folder, "spark.json", new SavedStateFormat());
    }

    @Override
    public SavedState empty() {
        return SavedState.EMPTY;
    }

    @Override
    public String withoutFile() {
        return "running drivers and executors then end";
    }

    @Override
    public SavedState read(byte[] bytes) throws IOException {
        SavedState state = JSON.readValue(bytes, SavedState.class);
        if (state.version() != SavedState.VERSION) {
            throw new IOException("unknown version " + state.version() + ", expected " + SavedState.VERSION);
        }
        return state;
    }

    @Override
    public byte[] bytes(SavedState state) throws IOException {
        return JSON.writeValueAsBytes(state);
    }
}
