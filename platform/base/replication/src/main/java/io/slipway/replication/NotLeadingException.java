package io.slipway.replication;

/**
 * This process does not lead (any more); send the request to the leader. If leadership was lost during a write, the
 * write may or may not have happened.
 */
public final class NotLeadingException extends RuntimeException {
    /** @param message what was requested */
    public NotLeadingException(String message) {
        super(message);
    }
}
