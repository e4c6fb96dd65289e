package io.slipway.cosmosapi;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Requests the versions of a package.
 *
 * @param packageName the package
 * @param includePackageVersions required by the API; true in every client
 */
public record ListVersionsRequest(String packageName, boolean includePackageVersions) {
    /** @throws CosmosException if the body is invalid */
    public static ListVersionsRequest from(ObjectNode body) {
        Fields fields = new Fields(body);
        return new ListVersionsRequest(fields.text("packageName"), fields.flag("includePackageVersions"));
    }
}
