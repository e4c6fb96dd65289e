package io.slipway.endpoints;

import io.slipway.marathonapi.AppDefinition;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An app and its endpoints at one time. The endpoints are computed on the first request, because most changes concern
 * apps that nobody sends requests to. Immutable and thread-safe.
 */
public final class AppEndpoints {
    private final AppDefinition app;
    private final @Nullable AppDefinition kept;
    private final Supplier<List<Endpoint>> source;
    private volatile @Nullable List<Endpoint> endpoints;

    /** @param source computes the endpoints; must always return the same ones */
    public AppEndpoints(AppDefinition app, Supplier<List<Endpoint>> source) {
        this(app, null, source);
    }

    /** @param kept the previous version, while a release keeps all its instances */
    public AppEndpoints(AppDefinition app, @Nullable AppDefinition kept, Supplier<List<Endpoint>> source) {
        this.app = app;
        this.kept = kept;
        this.source = source;
    }

    /** The app with the autoscaling policy and the number of instances in force: those of a version that is kept. */
    public AppDefinition scaled() {
        return kept == null
                ? app
                : app.with()
                        .autoscale(kept.autoscale())
                        .instances(kept.instances())
                        .build();
    }

    /** The app. */
    public AppDefinition app() {
        return app;
    }

    /** Its endpoints. An app whose tasks do not run yet has none. */
    public List<Endpoint> endpoints() {
        List<Endpoint> known = endpoints;
        if (known == null) {
            known = List.copyOf(source.get());
            endpoints = known;
        }
        return known;
    }

    @Override
    public String toString() {
        return app.id() + " " + endpoints();
    }
}
