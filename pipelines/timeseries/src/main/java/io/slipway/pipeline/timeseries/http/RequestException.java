package io.slipway.pipeline.timeseries.http;

import java.util.List;

/** An invalid request, with the body of its response. */
public final class RequestException extends RuntimeException {
    private final int status;
    private final List<String> errors;

    public RequestException(int status, List<String> errors) {
        super(String.join("; ", errors));
        this.status = status;
        this.errors = errors;
    }

    public Response response() {
        return Response.errors(status, errors);
    }
}
