package io.slipway.vips.proxy;

import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Usage;
import io.slipway.vips.table.Vip;
import java.net.InetSocketAddress;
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
    private int next;

    /** A backend. */
    static final class Target {
        private final InetSocketAddress address;
        private long open;
        private long total;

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
        serving = vip.serving().stream()
                .map(backend -> Objects.requireNonNull(targets.get(backend.place())))
                .toList();
    }

    /** The next in turn that is none of these; null if there is none. */
    @Nullable
    Target next(Collection<Target> tried) {
        int first = next;
        if (tried.isEmpty()) {
            next = serving.isEmpty() ? 0 : (next + 1) % serving.size();
        }
        for (int i = 0; i < serving.size(); i++) {
            Target target = serving.get((first + i) % serving.size());
            if (!tried.contains(target)) {
                return target;
            }
        }
        return null;
    }

    boolean serves(Target target) {
        return serving.contains(target);
    }

    Stream<Usage> usage(String vip) {
        return all.entrySet().stream()
                .map(one -> new Usage(vip, one.getKey(), one.getValue().open, one.getValue().total));
    }
}
