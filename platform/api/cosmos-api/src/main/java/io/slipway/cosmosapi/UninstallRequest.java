package io.slipway.cosmosapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/**
 * Requests to remove an installed package.
 *
 * @param packageName the package
 * @param appId the app id of the installation; null if there is only one, or for all
 * @param all whether to remove all installations
 * @param managerId the installed package that manages it; null for this package manager
 * @param wipe whether to delete its persistent data too; an extension of the API, default false
 */
public record UninstallRequest(
        String packageName,
        @Nullable String appId,
        boolean all,
        @Nullable String managerId,
        boolean wipe) {
    /** @throws CosmosException if the body is invalid */
    public static UninstallRequest from(ObjectNode body) {
        Fields fields = new Fields(body);
        return new UninstallRequest(
                fields.text("packageName"),
                fields.textOrNull("appId"),
                fields.flag("all", false),
                fields.textOrNull("managerId"),
                fields.flag("wipe", false));
    }
}
