package io.slipway.deploy.watch;

import io.slipway.client.QueueEntry;
import java.util.List;

/** Explains why instances of an app wait. Pure. */
public final class WaitReasons {
    private WaitReasons() {}

    /** One sentence for each reason; at least one. */
    public static List<String> of(QueueEntry entry) {
        return entry.reasons().isEmpty() ? List.of("no agent has offered resources yet") : entry.reasons();
    }
}
