package io.slipway.client;

import io.slipway.client.json.JsonRecord;
import java.util.List;
import java.util.Optional;

/**
 * A user of the package {@code kafka} or {@code postgresql}.
 *
 * @param secret the one with its password, if the service knows that
 */
public record ServiceUser(
        String name,
        Optional<String> secret,
        Optional<Authentication> authentication,
        Authorization authorization,
        Optional<Rates> quotas)
        implements JsonRecord {
    /** How it logs in. */
    public record Authentication(String type) {}

    /**
     * The topics or databases that it may use.
     *
     * @param groups Kafka's consumer groups
     * @param otherRules how many further rules Kafka has for it
     */
    public record Authorization(
            boolean superUser,
            List<String> read,
            List<String> write,
            Optional<List<String>> groups,
            Optional<Long> otherRules) {}

    /** Its limits in bytes a second; 0 for none. */
    public record Rates(long producerByteRate, long consumerByteRate) {}

    /** The report {@code users}. */
    public record Listing(List<ServiceUser> users) implements JsonRecord {}

    /** Returns its limits. */
    public Rates rates() {
        return quotas.orElse(new Rates(0, 0));
    }
}
