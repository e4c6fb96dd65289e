package io.slipway.cosmosapi;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Requests the package and options of an installed service.
 *
 * @param appId the service's app id
 */
public record ServiceDescribeRequest(String appId) {
    /** @throws CosmosException if the body is invalid */
    public static ServiceDescribeRequest from(ObjectNode body) {
        return new ServiceDescribeRequest(new Fields(body).text("appId"));
    }
}
