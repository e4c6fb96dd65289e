package io.slipway.cosmosapi;

/** A request to the package API has failed; contains the error for the client. */
public final class CosmosException extends RuntimeException {
    private final transient CosmosError error;

    /** @param error the error for the client */
    public CosmosException(CosmosError error) {
        super(error.message());
        this.error = error;
    }

    /** With the original exception. */
    public CosmosException(CosmosError error, Throwable cause) {
        super(error.message(), cause);
        this.error = error;
    }

    /** The error for the client. */
    public CosmosError error() {
        return error;
    }
}
