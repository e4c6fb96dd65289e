package io.slipway.cosmosapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;

/**
 * Requests to add a repository.
 *
 * @param repository the repository
 * @param index its position in the list, from 0; null for the last
 */
public record RepositoryAddRequest(
        Repository repository, @Nullable Integer index) {
    /** @throws CosmosException if the body is invalid */
    public static RepositoryAddRequest from(ObjectNode body) {
        Fields fields = new Fields(body);
        return new RepositoryAddRequest(
                new Repository(fields.text("name"), fields.text("uri")), fields.numberOrNull("index"));
    }
}
