package io.slipway.alerts.state;

/** A request about receivers or silences that is refused. */
public final class AlertException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final int status;

    /** @param status of the HTTP response */
    public AlertException(int status, String message) {
        super(message);
        this.status = status;
    }

    public int status() {
        return status;
    }
}
