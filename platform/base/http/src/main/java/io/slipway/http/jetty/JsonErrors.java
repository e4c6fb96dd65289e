package io.slipway.http.jetty;

import io.slipway.http.Headers;
import io.slipway.http.HttpResponse;
import io.slipway.http.TemporaryErrorPages;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;

/**
 * Converts errors that Jetty itself detects, such as invalid headers, to the usual JSON format. Details of internal
 * errors are only logged.
 */
final class JsonErrors implements Request.Handler {
    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        HttpResponse.Full answer = HttpResponse.message(response.getStatus(), text(request, response.getStatus()));
        boolean page = TemporaryErrorPages.wantsPage(request.getMethod(), accepted(request));
        HttpResponse.Full shown = page ? TemporaryErrorPages.shown(answer) : answer;
        shown.headers().forEach(response.getHeaders()::put);
        response.getHeaders().put(HttpHeader.CONTENT_LENGTH, shown.body().length);
        response.write(true, ByteBuffer.wrap(shown.body()), callback);
        return true;
    }

    private static Headers accepted(Request request) {
        String accept = request.getHeaders().get(HttpHeader.ACCEPT);
        return accept == null ? Headers.NONE : Headers.of("Accept", accept);
    }

    private static String text(Request request, int status) {
        Object failure = request.getAttribute(ErrorHandler.ERROR_EXCEPTION);
        Object reason = request.getAttribute(ErrorHandler.ERROR_MESSAGE);
        boolean internal = failure != null && !(failure instanceof HttpException);
        if (failure instanceof TimeoutException) {
            return "the request timed out";
        }
        return internal || reason == null || reason.toString().isEmpty()
                ? HttpStatus.getMessage(status)
                : reason.toString();
    }
}
