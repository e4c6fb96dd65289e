package io.slipway.pipeline.timeseries.model;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Collects a {@link Listing} of any number of tracks. Thread-safe. */
public final class Listed {
    private static final int MAX_SOURCES = 256;

    private final Listing listing;
    private final Set<String> found = ConcurrentHashMap.newKeySet();
    private final Set<Object> sources = ConcurrentHashMap.newKeySet();

    public Listed(Listing listing) {
        this.listing = listing;
    }

    public Listing listing() {
        return listing;
    }

    /** The names or values so far. */
    public Set<String> found() {
        return found;
    }

    /** Adds those of the series with this {@link Tags#text}. */
    public void addSeries(String series) {
        listing.of(series, found::add);
    }

    /**
     * Returns false if a source that is equal to this one has been listed. The metrics of one collector mostly have the
     * same series, so most sources can be skipped.
     */
    public boolean isNew(Object source) {
        return sources.size() < MAX_SOURCES ? sources.add(source) : !sources.contains(source);
    }
}
