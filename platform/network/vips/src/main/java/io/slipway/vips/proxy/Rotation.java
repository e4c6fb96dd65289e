package io.slipway.vips.proxy;

import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Usage;
import io.slipway.vips.table.Vip;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The backends of one virtual IP, and their connections. */
final class Rotation {
    private Map<String, Target> all = Map.of();
    private List<Target> serving = List.of();

    /** A backend. */
    static final class Target {
        private final InetSocketAddress address;
        private long open;
        private long total;
        private long endedUpTo;
        private int weight;

        /** Grows by its weight with each connection, and falls when it gets one. */
        private long credit;

        Target(Backend backend) {
            this.address = new InetSocketAddress(backend.ip(), backend.port());
        }

        InetSocketAddress address() {
            return address;
        }

        void opened() {
            open++;
            total++;
        }

        /** The number of the connection that was opened last. */
        long last() {
            return total;
        }

        boolean hasEnded(long connection) {
            return connection <= endedUpTo;
        }

        void closed() {
            open--;
        }
    }

    void update(Vip vip) {
        Map<String, Target> targets = new HashMap<>();
        for (Backend backend : vip.backends()) {
            targets.put(backend.place(), all.getOrDefault(backend.place(), new Target(backend)));
        }
        all = targets;
        List<Target> next = new ArrayList<>();
        for (Backend backend : vip.serving()) {
            Target target = Objects.requireNonNull(targets.get(backend.place()));
            target.credit = target.weight == backend.weight() ? target.credit : 0;
            target.weight = backend.weight();
            next.add(target);
        }
        serving = next;
    }

    /** The next in turn, by the weights, that is none of these; null if there is none. */
    @Nullable
    Target next(Collection<Target> tried) {
        Target best = null;
        long sum = 0;
        for (Target target : serving) {
            if (!tried.contains(target)) {
                target.credit += target.weight;
                sum += target.weight;
                best = best == null || target.credit > best.credit ? target : best;
            }
        }
        if (best != null) {
            best.credit -= sum;
        }
        return best;
    }

    /** Its present connections end at their next tick. False if it is unknown. */
    boolean disconnect(Backend backend) {
        Target target = all.get(backend.place());
        if (target != null) {
            target.endedUpTo = target.total;
        }
        return target != null;
    }

    boolean serves(Target target) {
        return serving.contains(target);
    }

    Stream<Usage> usage(String vip) {
        return all.entrySet().stream()
                .map(one -> new Usage(vip, one.getKey(), one.getValue().open, one.getValue().total));
    }
}
