package io.slipway.endpoints;

import io.slipway.marathonapi.RunSpec;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An app or pod and its endpoints at one time. Each task is reached by the definition that it was started with. The
 * endpoints are computed on the first request, because most changes concern apps that nobody sends requests to.
 * Immutable and thread-safe.
 */
public final class AppEndpoints {
    private final RunSpec app;
    private final @Nullable RunSpec kept;
    private final List<? extends RunSpec> history;
    private final Supplier<List<Version>> source;
    private volatile @Nullable List<Version> versions;

    /**
     * A definition of the app, and the tasks that run it.
     *
     * @param unreachable for load balancers: the tasks on agents that the masters have lost, in their last known state
     */
    public record Version(RunSpec app, List<Endpoint> endpoints, List<Endpoint> unreachable) {
        /** Copies the lists. */
        public Version {
            endpoints = List.copyOf(endpoints);
            unreachable = List.copyOf(unreachable);
        }

        /** Creates a version without unreachable tasks. */
        public Version(RunSpec app, List<Endpoint> endpoints) {
            this(app, endpoints, List.of());
        }
    }

    /** For an app whose tasks all run its current definition. */
    public AppEndpoints(RunSpec app, Supplier<List<Endpoint>> source) {
        this(app, null, List.of(), () -> List.of(new Version(app, source.get())));
    }

    /**
     * @param kept the previous version, while a release keeps all its instances
     * @param history the other definitions that tasks may run
     * @param source computes the {@link #versions}; must always return the same ones
     */
    public AppEndpoints(
            RunSpec app, @Nullable RunSpec kept, List<? extends RunSpec> history, Supplier<List<Version>> source) {
        this.app = app;
        this.kept = kept;
        this.history = history;
        this.source = source;
    }

    /** The current definition. */
    public RunSpec app() {
        return app;
    }

    /** The app with the autoscaling policy and the number of instances in force: those of a version that is kept. */
    public RunSpec scaled() {
        return kept == null ? app : app.withAutoscale(kept.autoscale()).withInstances(kept.instances());
    }

    /** The earlier definitions that have tasks or are kept, and last the current one. */
    public List<Version> versions() {
        List<Version> known = versions;
        if (known == null) {
            known = List.copyOf(source.get());
            versions = known;
        }
        return known;
    }

    /** The definitions of those {@link #versions} that match. Cheap for an app that has never matched. */
    public List<RunSpec> definitions(Predicate<RunSpec> which) {
        boolean possible = which.test(app)
                || (kept != null && which.test(kept))
                || history.stream().anyMatch(which);
        return possible ? versions().stream().map(Version::app).filter(which).toList() : List.of();
    }

    /** The endpoints of all versions. An app whose tasks do not run yet has none. */
    public List<Endpoint> endpoints() {
        List<Version> all = versions();
        return all.size() == 1
                ? all.get(0).endpoints()
                : all.stream().flatMap(version -> version.endpoints().stream()).toList();
    }

    @Override
    public String toString() {
        return app.id() + " " + endpoints();
    }
}
