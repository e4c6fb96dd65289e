package io.slipway.problems;

import io.slipway.json.JsonCodec;
import io.slipway.json.StoredCodec;
import io.slipway.replication.Core;
import io.slipway.runtime.health.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The open problems in the log, so that a new leader knows them and their starts. */
final class OpenProblems implements Core<OpenProblems.Change> {
    private static final StoredCodec CODEC = new StoredCodec(JsonCodec.PLAIN, "the problems", "version")
            .with("open", Open.class)
            .with("ended", Ended.class)
            .with("", Snapshot.class);

    private final Map<String, Open> open = new TreeMap<>();

    sealed interface Change {}

    /** A problem has started, or has another severity or source. */
    record Open(Problem problem, String source) implements Change {}

    record Ended(String id) implements Change {}

    private record Snapshot(List<Open> open) {}

    List<Open> all() {
        return List.copyOf(open.values());
    }

    /** The records that lead to this list. Causes change all the time, so a new cause alone is not recorded. */
    List<Change> changesTo(List<Open> wanted) {
        List<Change> changes = new ArrayList<>();
        Map<String, Open> rest = new TreeMap<>(open);
        for (Open one : wanted) {
            Open stored = rest.remove(one.problem.id());
            if (stored == null
                    || stored.problem.severity() != one.problem.severity()
                    || !stored.source.equals(one.source)) {
                changes.add(new Open(one.problem.stored(), one.source));
            }
        }
        rest.keySet().forEach(id -> changes.add(new Ended(id)));
        return changes;
    }

    @Override
    public void apply(Change change) {
        if (change instanceof Open one) {
            open.put(one.problem.id(), one);
        } else {
            open.remove(((Ended) change).id);
        }
    }

    @Override
    public byte[] encode(Change change) {
        return CODEC.encode(change);
    }

    @Override
    public Change decode(byte[] bytes) {
        return CODEC.decode(bytes, Change.class);
    }

    @Override
    public byte[] snapshot() {
        return CODEC.encode(new Snapshot(all()));
    }

    @Override
    public void restore(byte[] snapshot) {
        open.clear();
        if (snapshot.length > 0) {
            CODEC.decode(snapshot, Snapshot.class).open.forEach(this::apply);
        }
    }
}
