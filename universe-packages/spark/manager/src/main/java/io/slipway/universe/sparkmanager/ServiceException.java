package io.slipway.universe.sparkmanager;

/** The Spark service has refused a request. */
final class ServiceException extends RuntimeException {
    private final int status;

    ServiceException(int status, String message) {
        super(message);
        this.status = status;
    }

    /** The HTTP status. */
    int status() {
        return status;
    }
}
