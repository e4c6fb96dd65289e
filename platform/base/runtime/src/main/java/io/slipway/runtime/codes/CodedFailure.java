package io.slipway.runtime.codes;

import java.util.Optional;

/** An exception of a module without HTTP that APIs answer with its message and code. Others throw {@code HttpError}. */
public interface CodedFailure {
    /** Why the request has failed. */
    ErrorCode code();

    /** The HTTP status. */
    default int status() {
        return code().status();
    }

    /** The whole body as JSON, if it has more fields than message and code. */
    default Optional<String> json() {
        return Optional.empty();
    }
}
