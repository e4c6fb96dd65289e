package io.slipway.artifacts;

import io.slipway.artifacts.transfer.FetchProgress;

/** Receives the progress of a fetch, on the caller's thread, at most five times a second and once at the end. */
@FunctionalInterface
public interface FetchListener {
    /** Ignores the progress. */
    FetchListener SILENT = progress -> {};

    /** The progress has changed. Must return quickly. */
    void progress(FetchProgress progress);
}
