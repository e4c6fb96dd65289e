package io.slipway.http;

import io.slipway.runtime.codes.ErrorCode;
import java.util.function.Function;

/** A request that is refused. A handler of a route throws it, or fails with it, and the caller gets its answer. */
public class HttpError extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int status;
    private final ErrorCode code;

    /** Creates one with the general code of its status. */
    public HttpError(int status, String message) {
        this(status, ErrorCode.of(status), message);
    }

    /** @param message the problem and its solution */
    public HttpError(int status, ErrorCode code, String message) {
        super(message, null, false, false);
        this.status = status;
        this.code = code;
    }

    /** The HTTP status. */
    public int status() {
        return status;
    }

    /** The response. APIs of other systems override it to keep their bodies. */
    public HttpResponse answer() {
        return HttpResponse.error(status, code, String.valueOf(getMessage()));
    }

    /** Whether a response of this process is an error with this code. */
    public static boolean is(HttpResponse response, ErrorCode code) {
        return response instanceof HttpResponse.Full full && full.text().endsWith(",\"code\":\"" + code.text() + "\"}");
    }

    /** The response to a body that its reader has refused. */
    public static HttpResponse invalidBody(RuntimeException cause) {
        return HttpResponse.message(400, "the body is not valid: " + cause.getMessage());
    }

    /** Answers exceptions of other types with their message and this status; see {@link Router#onFailure}. */
    public static Function<RuntimeException, HttpResponse> as(int status) {
        return cause -> HttpResponse.message(status, String.valueOf(cause.getMessage()));
    }
}
