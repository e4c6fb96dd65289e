package io.slipway.access.secrets;

import io.slipway.http.paths.Sight;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;

/**
 * A workload that uses a secret.
 *
 * @param kind {@code app}, {@code pod} or {@code job}
 * @param required false for a package that has the secret in its folder, and may read it while it runs
 * @param instances how many it should have; 0 for a job, whose next run gets the new value
 * @param outdated how many of its instances were launched before the secret got its value
 */
public record SecretUser(String kind, String id, boolean required, int instances, int outdated) {

    /** Finds the users of secrets. */
    @FunctionalInterface
    public interface Finder {
        /**
         * Returns them by the paths of secrets; an unused one may be missing.
         *
         * @param secrets when each has got its value, by path
         */
        CompletableFuture<Map<String, List<SecretUser>>> find(NavigableMap<String, Instant> secrets);
    }

    /** Without an id if the caller must not see it. */
    SecretUser seenBy(Sight sight) {
        return (kind.equals("job") ? sight.seesJob(id) : sight.sees(id))
                ? this
                : new SecretUser(kind, "", required, 0, 0);
    }

    String inWords() {
        return id.isEmpty() ? "a hidden " + kind : kind + " " + id;
    }
}
