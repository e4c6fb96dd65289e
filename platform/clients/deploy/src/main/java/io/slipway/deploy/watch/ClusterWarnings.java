package io.slipway.deploy.watch;

import io.slipway.client.ReleasePlan;
import io.slipway.client.ReleasePlan.CodedWarning;
import io.slipway.deploy.Caller;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes on each warning of the cluster once: a dry run before a change has the same ones. Thread-safe. */
public final class ClusterWarnings implements Consumer<String> {
    private final Caller caller;
    private final Set<String> seen = new HashSet<>();
    private final List<String> shown = new ArrayList<>();
    private Predicate<CodedWarning> needless = warning -> false;
    private @Nullable List<String> held;

    public ClusterWarnings(Caller caller) {
        this.caller = caller;
    }

    /** From now on, {@link #sifted} drops these. */
    public synchronized void drop(Predicate<CodedWarning> which) {
        needless = which;
    }

    /** Sends a request about a release. Its warnings arrive as text, and wait until its answer has their codes. */
    public ReleasePlan sifted(Supplier<ReleasePlan> request) {
        return sifted(request, ReleasePlan::codedWarnings);
    }

    /** The same for a response of another type. */
    public synchronized <T> T sifted(Supplier<T> request, Function<T, List<CodedWarning>> warnings) {
        List<String> texts = new ArrayList<>();
        held = texts;
        try {
            T response = request.get();
            warnings.apply(response).stream().filter(needless).forEach(warning -> seen.add(warning.message()));
            return response;
        } finally {
            held = null;
            texts.forEach(this);
        }
    }

    /** Sends a request whose warnings a later one repeats. */
    public synchronized <T> T muted(Supplier<T> request) {
        held = new ArrayList<>();
        try {
            return request.get();
        } finally {
            held = null;
        }
    }

    @Override
    public synchronized void accept(String warning) {
        if (held != null) {
            held.add(warning);
        } else if (seen.add(warning)) {
            shown.add(warning);
            caller.warn(warning + (warning.endsWith("?") ? "" : "."));
        }
    }

    /** Those that were passed on. */
    public synchronized List<String> shown() {
        return List.copyOf(shown);
    }
}
