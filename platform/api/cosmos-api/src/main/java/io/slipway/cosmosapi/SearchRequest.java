package io.slipway.cosmosapi;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * Requests the packages that match a query.
 *
 * @param query a part of a name, description or tag, or with {@code *} a pattern for the whole of it; empty for all
 *     packages
 */
public record SearchRequest(String query) {
    /** @throws CosmosException if the body is invalid */
    public static SearchRequest from(ObjectNode body) {
        String query = new Fields(body).textOrNull("query");
        return new SearchRequest(query == null ? "" : query);
    }
}
