package io.slipway.client;

import io.slipway.client.json.JsonRecord;
import io.slipway.client.json.OmitEmpty;
import java.util.List;
import java.util.Optional;

/**
 * What is known of a secret apart from its values.
 *
 * @param path without a slash in front
 * @param version the tag for {@link SlipwayClient#expecting}
 * @param versions those that are kept, the current one first
 * @param users the apps, pods and jobs that use it
 */
public record Secret(String path, @OmitEmpty String version, List<Version> versions, List<User> users)
        implements JsonRecord {
    /**
     * One of the values that it has had.
     *
     * @param created a timestamp; empty if it is from before secrets had versions
     * @param restores the version whose value a rollback has brought back; 0 for a new value
     */
    public record Version(
            int number,
            @OmitEmpty String created,
            @OmitEmpty int restores) {}

    /**
     * A workload that uses it.
     *
     * @param kind {@code app}, {@code pod} or {@code job}
     * @param id empty if the caller may not see it
     * @param required false for a package that has the secret in its folder, and may read it while it runs
     * @param instances how many it should have; 0 for a job, and for a service that follows new values by itself
     * @param outdated how many of them were launched before the secret got its value
     */
    public record User(String kind, String id, boolean required, int instances, int outdated) {}

    /** The request that sets a value. */
    public record Value(String value) implements JsonRecord {}

    /** The value of a secret, or the names below a path. */
    public record Content(Optional<String> value, Optional<List<String>> array, Optional<List<Secret>> secrets) {}
}
