package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;

/**
 * An app with instances that wait to be launched.
 *
 * @param json the complete object
 */
public record QueueEntry(Json json) {
    public String appId() {
        return json.at("app", "id").text(json.at("pod", "id").text(""));
    }

    /** The number of waiting instances. */
    public int count() {
        return (int) json.get("count").number(0);
    }

    /** The start of the wait, ISO-8601. */
    public String since() {
        return json.get("since").text("");
    }

    /** The remaining backoff after failures, in seconds; 0 if the app only waits for offers. */
    public long delaySeconds() {
        return json.at("delay", "timeLeftSeconds").number(0);
    }

    /** The number of offers that were checked for the app. */
    public int processedOffers() {
        return (int) json.at("processedOffersSummary", "processedOffersCount").number(0);
    }

    /**
     * Why the last offer of each agent was rejected, in the order of the checks. Reasons without a rejection are left
     * out.
     */
    public List<Rejection> rejections() {
        return json.at("processedOffersSummary", "rejectSummaryLastOffers").items().stream()
                .map(Rejection::of)
                .filter(rejection -> rejection.declined() > 0)
                .toList();
    }

    /** What the app waits for, as sentences by the scheduler; empty if there are none. */
    public List<String> reasons() {
        return json.get("reasonsInWords").texts();
    }

    /** The {@link #reasons} with their codes. */
    public List<Wait> waitReasons() {
        return Wait.in(json);
    }

    /**
     * A reason, and how often it applied.
     *
     * @param reason such as {@code InsufficientMemory}
     * @param declined the number of offers that failed this check
     * @param processed the number of offers that reached this check
     */
    public record Rejection(String reason, int declined, int processed) {
        static Rejection of(Json json) {
            return new Rejection(
                    json.get("reason").text(""), (int) json.get("declined").number(0), (int)
                            json.get("processed").number(0));
        }
    }
}
