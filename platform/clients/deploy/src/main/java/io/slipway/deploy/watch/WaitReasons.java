package io.slipway.deploy.watch;

import io.slipway.client.QueueEntry;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Explains why instances of an app wait. Uses the scheduler's reasons, or for older schedulers its counts of rejected
 * offers. Pure.
 */
public final class WaitReasons {
    private static final Map<String, String> WORDS = Map.of(
            "UnfulfilledRole", "their resources are reserved for another role",
            "UnfulfilledConstraint", "they do not match the app's constraints",
            "NoCorrespondingReservationFound", "they do not have its reserved resources or data",
            "AgentMaintenance", "they are in maintenance",
            "InsufficientCpus", "not enough free CPUs",
            "InsufficientMemory", "not enough free memory",
            "InsufficientDisk", "not enough free disk space",
            "InsufficientGpus", "not enough free GPUs",
            "InsufficientPorts", "the requested ports are not free",
            "DeclinedScarceResources", "their scarce resources are kept for apps that need them");

    private WaitReasons() {}

    /** One sentence for each reason; at least one. */
    public static List<String> of(QueueEntry entry) {
        if (!entry.reasons().isEmpty()) {
            return entry.reasons();
        }
        List<String> sentences = new ArrayList<>();
        if (entry.delaySeconds() > 0) {
            sentences.add(
                    "retries in " + Format.duration(Duration.ofSeconds(entry.delaySeconds())) + " after failures");
        }
        for (QueueEntry.Rejection rejection : entry.rejections()) {
            String words = WORDS.getOrDefault(rejection.reason(), rejection.reason());
            sentences.add(rejection.declined() + " of " + Format.count(entry.processedOffers(), "offer")
                    + " were rejected: " + words);
        }
        if (sentences.isEmpty()) {
            sentences.add("no agent has offered resources yet");
        }
        return sentences;
    }
}
