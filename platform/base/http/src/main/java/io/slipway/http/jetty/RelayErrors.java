package io.slipway.http.jetty;

import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.eclipse.jetty.client.HttpResponseException;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.io.EofException;

/** Explains why a proxied server did not respond. */
final class RelayErrors {
    private RelayErrors() {}

    /** Returns the end of a sentence about the server. */
    static String words(Throwable failure) {
        if (failure instanceof ConnectException) {
            return "it refused the connection";
        }
        if (failure instanceof SocketTimeoutException) {
            return "connecting to it timed out";
        }
        if (failure instanceof UnknownHostException || failure instanceof UnresolvedAddressException) {
            return "its host name cannot be resolved";
        }
        if (failure instanceof TimeoutException) {
            return "it sent nothing for too long";
        }
        if (failure instanceof SSLException) {
            return "it does not use TLS, which is required for an https service";
        }
        if (failure instanceof HttpException || failure instanceof HttpResponseException) {
            return "its response is not HTTP";
        }
        boolean closed = failure instanceof EofException
                || failure instanceof ClosedChannelException
                || failure instanceof java.io.EOFException;
        return closed ? "it closed the connection without a response" : "the connection was lost";
    }
}
