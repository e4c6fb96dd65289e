package io.slipway.cosmosapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/**
 * Requests the details of one version of a package.
 *
 * @param packageName the package
 * @param packageVersion the version; null for the latest in the first repository that has the package
 */
public record DescribeRequest(String packageName, @Nullable String packageVersion) {
    /** @throws CosmosException if the body is invalid */
    public static DescribeRequest from(ObjectNode body) {
        Fields fields = new Fields(body);
        return new DescribeRequest(fields.text("packageName"), fields.textOrNull("packageVersion"));
    }
}
