package io.slipway.cosmosapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/**
 * Requests the installed packages.
 *
 * @param packageName only this package; null for all
 * @param appId only this app id; null for all
 */
public record ListRequest(
        @Nullable String packageName, @Nullable String appId) {
    /** @throws CosmosException if the body is invalid */
    public static ListRequest from(ObjectNode body) {
        Fields fields = new Fields(body);
        return new ListRequest(fields.textOrNull("packageName"), fields.textOrNull("appId"));
    }
}
