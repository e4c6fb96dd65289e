package io.slipway.scheduler.instance;

import io.slipway.marathonapi.PathId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** The instances that wait for an offer, by app. Owner thread only. */
final class WaitingInstances {
    private final Map<PathId, OfApp> apps = new HashMap<>();

    private static int longestFirst(Instance one, Instance other) {
        int bySince = one.since().compareTo(other.since());
        if (bySince != 0) {
            return bySince;
        }
        int byApp = one.app().compareTo(other.app());
        if (byApp != 0) {
            return byApp;
        }
        int byIndex = Integer.compare(one.index(), other.index());
        return byIndex != 0 ? byIndex : one.id().compareTo(other.id());
    }

    /**
     * The waiting instances of one app. Those that had a task before come first, because a restart frees their
     * resources for them. With persistent volumes they fit nowhere else, and a new instance in their place would block
     * them.
     */
    private static final class OfApp {
        private final Row returning = new Row();
        private final Row fresh = new Row();

        Row of(Instance instance) {
            return instance.incarnation() > 1 ? returning : fresh;
        }

        boolean isEmpty() {
            return returning.waiting.isEmpty() && fresh.waiting.isEmpty();
        }
    }

    /**
     * Instances by waiting time, longest first. They are nearly always added in that order; others are sorted on the
     * next read.
     */
    private static final class Row {
        private final Map<InstanceId, Instance> waiting = new LinkedHashMap<>();
        private @Nullable Instance last;
        private boolean sorted = true;

        void add(Instance instance) {
            waiting.put(instance.id(), instance);
            Instance before = last;
            sorted &= before == null || longestFirst(before, instance) <= 0;
            last = instance;
        }

        Iterator<Instance> inOrder() {
            if (!sorted) {
                List<Instance> all = new ArrayList<>(waiting.values());
                all.sort(WaitingInstances::longestFirst);
                waiting.clear();
                last = null;
                sorted = true;
                all.forEach(this::add);
            }
            return waiting.values().iterator();
        }
    }

    /** Adds an instance that is not present yet. */
    void add(Instance instance) {
        apps.computeIfAbsent(instance.app(), app -> new OfApp()).of(instance).add(instance);
    }

    void remove(Instance instance) {
        OfApp app = apps.get(instance.app());
        if (app != null) {
            app.of(instance).waiting.remove(instance.id());
            if (app.isEmpty()) {
                apps.remove(instance.app());
            }
        }
    }

    void clear() {
        apps.clear();
    }

    Set<PathId> apps() {
        return apps.keySet();
    }

    WaitingQueue queue(ToIntFunction<PathId> rank) {
        return new LongestFirst(rank);
    }

    /** The remaining instances of one app. The app's turn depends on its longest waiting instance. */
    private static final class Part {
        private final int rank;
        private final Iterator<Instance> returning;
        private final Iterator<Instance> fresh;
        private @Nullable Instance nextReturning;
        private @Nullable Instance nextFresh;

        Part(OfApp app, int rank) {
            this.rank = rank;
            returning = app.returning.inOrder();
            fresh = app.fresh.inOrder();
            nextReturning = after(returning);
            nextFresh = after(fresh);
        }

        private static @Nullable Instance after(Iterator<Instance> some) {
            return some.hasNext() ? some.next() : null;
        }

        @Nullable
        Instance longest() {
            Instance before = nextReturning;
            Instance never = nextFresh;
            if (before == null || never == null) {
                return before == null ? never : before;
            }
            return longestFirst(before, never) <= 0 ? before : never;
        }

        @Nullable
        Instance take() {
            Instance taken = nextReturning;
            if (taken != null) {
                nextReturning = after(returning);
                return taken;
            }
            taken = nextFresh;
            nextFresh = after(fresh);
            return taken;
        }
    }

    private final class LongestFirst implements WaitingQueue {
        private final PriorityQueue<Turn> turns = new PriorityQueue<>((one, other) -> one.part.rank != other.part.rank
                ? Integer.compare(other.part.rank, one.part.rank)
                : longestFirst(one.by, other.by));
        /** The app whose instance was returned last. */
        private @Nullable Part current;

        /** @param by the instance whose waiting time decides the order */
        private record Turn(Instance by, Part part) {}

        LongestFirst(ToIntFunction<PathId> rank) {
            apps.forEach((id, app) -> enqueue(new Part(app, rank.applyAsInt(id))));
        }

        private void enqueue(Part part) {
            Instance longest = part.longest();
            if (longest != null) {
                turns.add(new Turn(longest, part));
            }
        }

        @Override
        public @Nullable Instance next() {
            Part before = current;
            if (before != null) {
                enqueue(before);
            }
            Turn next = turns.poll();
            current = next == null ? null : next.part;
            return next == null ? null : next.part.take();
        }

        @Override
        public void dropApp() {
            current = null;
        }
    }
}
