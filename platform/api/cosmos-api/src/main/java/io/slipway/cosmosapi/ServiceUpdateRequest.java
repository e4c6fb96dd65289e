package io.slipway.cosmosapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/**
 * Requests to change the options or the version of an installed service.
 *
 * @param appId the service's app id
 * @param packageVersion the new version; null for the present one
 * @param options the changed options; null for none
 * @param replace whether {@code options} replace the previous ones instead of being merged into them
 */
public record ServiceUpdateRequest(
        String appId,
        @Nullable String packageVersion,
        @Nullable ObjectNode options,
        boolean replace) {
    /** @throws CosmosException if the body is invalid */
    public static ServiceUpdateRequest from(ObjectNode body) {
        Fields fields = new Fields(body);
        return new ServiceUpdateRequest(
                fields.text("appId"),
                fields.textOrNull("packageVersion"),
                fields.objectOrNull("options"),
                fields.flag("replace"));
    }
}
