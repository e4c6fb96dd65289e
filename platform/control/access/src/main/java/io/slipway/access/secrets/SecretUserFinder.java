package io.slipway.access.secrets;

import io.slipway.client.Secret;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;

/** Finds the workloads that use secrets. */
@FunctionalInterface
public interface SecretUserFinder {
    /**
     * Returns them by the paths of secrets; an unused one may be missing.
     *
     * @param secrets when each has got its value, by path
     */
    CompletableFuture<Map<String, List<Secret.User>>> find(NavigableMap<String, Instant> secrets);
}
