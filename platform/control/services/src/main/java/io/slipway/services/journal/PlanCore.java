package io.slipway.services.journal;

import io.slipway.json.JsonCodec;
import io.slipway.json.JsonForms;
import io.slipway.json.StoredCodec;
import io.slipway.replication.Core;
import io.slipway.services.plan.PlanRun;
import io.slipway.services.plan.Planner;
import io.slipway.services.plan.StepRun;
import io.slipway.services.plan.Strategy;
import io.slipway.services.plan.Work;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The runs of all plans. A record is a whole run after its latest change. Each plan of an app keeps its last run, and
 * of the runs that have ended only the newest are kept.
 */
public final class PlanCore implements Core<PlanRun> {
    /** How many runs are kept that have ended. */
    static final int ENDED_MAX = 1_000;

    private static final JsonCodec JSON = new JsonCodec(JsonForms.as(
            Strategy.class,
            String.class,
            Strategy::text,
            text -> Strategy.of(text).orElse(Strategy.SERIAL)));
    private static final StoredCodec CODEC = new StoredCodec(JSON, "service plans", "v")
            .with("plan", Change.class)
            .with("plans", Snapshot.class);

    private record Change(PlanRun run) {}

    private record Snapshot(List<PlanRun> runs) {}

    private final Map<Key, PlanRun> runs = new LinkedHashMap<>();

    private record Key(String app, String plan) {}

    /** All runs, those that changed last at the end. */
    public Collection<PlanRun> all() {
        return Collections.unmodifiableCollection(runs.values());
    }

    /** The last run of a plan. */
    public Optional<PlanRun> find(String app, String plan) {
        return Optional.ofNullable(runs.get(new Key(app, plan)));
    }

    /**
     * An active run of the same app that excludes this one: of the same plan, or if both work on several nodes. A run
     * that has failed does nothing until its step is repeated, and a later update replaces an earlier one. A lost node
     * can be replaced while another plan waits for it.
     */
    public Optional<PlanRun> conflict(PlanRun run) {
        return runs.values().stream()
                .filter(other -> other.isActive()
                        && !other.hasFailed()
                        && other.app().equals(run.app())
                        && !other.id().equals(run.id())
                        && !(run.isUpdate()
                                && other.isUpdate()
                                && !run.deployment().equals(other.deployment()))
                        && !(run.parameters().containsKey(Planner.ONLY_LOST) && waitsFor(run, other))
                        && (other.plan().equals(run.plan()) || (other.isExclusive() && run.isExclusive())))
                .findFirst();
    }

    /** Whether the other run changes no node now but the one that {@code replacement} replaces. */
    private static boolean waitsFor(PlanRun replacement, PlanRun other) {
        Set<Integer> replaced = replacement
                .steps()
                .filter(step -> step.work().kind() == Work.Kind.REPLACE)
                .map(StepRun::instance)
                .collect(Collectors.toSet());
        return !other.plan().equals(replacement.plan())
                && other.steps()
                        .allMatch(step -> step.state() != StepRun.State.STARTED || replaced.contains(step.instance()));
    }

    @Override
    public void apply(PlanRun record) {
        Key key = new Key(record.app(), record.plan());
        runs.remove(key);
        runs.put(key, record);
        long ended = runs.values().stream().filter(run -> !run.isActive()).count();
        if (ended > ENDED_MAX) {
            runs.entrySet().stream()
                    .filter(entry -> !entry.getValue().isActive())
                    .findFirst()
                    .ifPresent(oldest -> runs.remove(oldest.getKey()));
        }
    }

    @Override
    public byte[] encode(PlanRun record) {
        return CODEC.encode(new Change(record));
    }

    @Override
    public PlanRun decode(byte[] bytes) {
        return CODEC.decode(bytes, Change.class).run();
    }

    @Override
    public byte[] snapshot() {
        return frozen().get();
    }

    @Override
    public Supplier<byte[]> frozen() {
        Snapshot all = new Snapshot(List.copyOf(runs.values()));
        return () -> CODEC.encode(all);
    }

    @Override
    public void restore(byte[] snapshot) {
        runs.clear();
        if (snapshot.length > 0) {
            CODEC.decode(snapshot, Snapshot.class).runs().forEach(this::apply);
        }
    }
}
