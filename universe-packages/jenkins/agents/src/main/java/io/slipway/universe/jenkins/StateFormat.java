package io.slipway.universe.jenkins;

import io.slipway.json.JsonCodec;
import io.slipway.universe.framework.StateFile;
import io.slipway.universe.jenkins.pool.SavedState;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The pool's state as JSON. It contains no secrets. */
final class StateFormat implements StateFile.Format<StateFormat.State> {
    private static final int VERSION = 1;

    /**
     * The stored state.
     *
     * @param framework the pool's framework id; null before the first subscription
     * @param mark the mark in the names of its nodes; null if it has none, or if an earlier version wrote the state
     */
    record State(@Nullable String framework, @Nullable String mark, SavedState pool) {}

    /** The file of the state in a folder. */
    static StateFile<State> file(Path folder) {
        return new StateFile<>(folder, "pool.json", new StateFormat());
    }

    @Override
    public State empty() {
        return new State(null, null, SavedState.EMPTY);
    }

    @Override
    public String withoutFile() {
        return "the pool then finds its nodes by their names and deletes them";
    }

    @Override
    public State read(byte[] bytes) {
        Stored stored = JsonCodec.PLAIN.read(bytes, Stored.class);
        if (stored.version != VERSION) {
            throw new IllegalArgumentException("unknown version " + stored.version + ", expected " + VERSION);
        }
        return new State(stored.framework, stored.mark, new SavedState(stored.agents, stored.bounds, stored.jobs));
    }

    @Override
    public byte[] bytes(State state) {
        SavedState pool = state.pool;
        return JsonCodec.PLAIN.bytes(
                new Stored(VERSION, state.framework, state.mark, pool.agents(), pool.limits(), pool.jobs()));
    }

    private record Stored(
            int version,
            @Nullable String framework,
            @Nullable String mark,
            List<SavedState.SavedAgent> agents,
            Map<String, SavedState.Limits> bounds,
            Map<String, SavedState.Usage> jobs) {}
}
