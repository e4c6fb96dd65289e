package io.slipway.cosmosapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/**
 * Requests to install a package, or only to render its app.
 *
 * @param packageName the package
 * @param packageVersion the version; null for the latest
 * @param options overrides the package's defaults; null for none
 * @param appId the app id; null for the one in the template
 * @param managerId another package manager, which is not supported
 */
public record InstallRequest(
        String packageName,
        @Nullable String packageVersion,
        @Nullable ObjectNode options,
        @Nullable String appId,
        @Nullable String managerId) {
    /** @throws CosmosException if the body is invalid */
    public static InstallRequest from(ObjectNode body) {
        Fields fields = new Fields(body);
        return new InstallRequest(
                fields.text("packageName"),
                fields.textOrNull("packageVersion"),
                fields.objectOrNull("options"),
                fields.textOrNull("appId"),
                fields.textOrNull("managerId"));
    }
}
