package io.slipway.marathonapi;

import io.slipway.marathonapi.catalogue.Catalogue;

/**
 * A deprecated field of apps with persistent volumes. It has no effect, but the API still shows it.
 *
 * @param relaunchEscalationTimeoutSeconds ignored
 * @param taskLostBehavior ignored
 */
public record Residency(long relaunchEscalationTimeoutSeconds, String taskLostBehavior) {
    /** The default for apps with persistent volumes. */
    public static final Residency DEFAULT = new Residency(
            (long) Catalogue.field("Residency", "relaunchEscalationTimeoutSeconds")
                    .number(),
            Catalogue.field("Residency", "taskLostBehavior").fallback());
}
