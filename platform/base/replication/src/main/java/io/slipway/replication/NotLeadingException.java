package io.slipway.replication;

import io.slipway.runtime.codes.CodedFailure;
import io.slipway.runtime.codes.ErrorCode;

/**
 * This process does not lead (any more); send the request to the leader. If leadership was lost during a write, the
 * write may or may not have happened.
 */
public final class NotLeadingException extends RuntimeException implements CodedFailure {
    /** @param message what was requested */
    public NotLeadingException(String message) {
        super(message);
    }

    @Override
    public ErrorCode code() {
        return ErrorCode.NOT_LEADING;
    }
}
