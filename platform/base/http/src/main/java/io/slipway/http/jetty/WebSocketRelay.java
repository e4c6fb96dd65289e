package io.slipway.http.jetty;

import org.eclipse.jetty.client.HttpUpgrader;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.HttpStream;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Joins a client's connection with a server that has accepted a WebSocket: sends the response to the client, then
 * forwards the bytes in both directions unchanged.
 *
 * @param silentMs the idle time-out
 */
record WebSocketRelay(Request request, Response response, Callback callback, long silentMs) implements HttpUpgrader {
    @Override
    public void prepare(org.eclipse.jetty.client.Request sent) {
        // the fields are already set
    }

    @Override
    public void upgrade(org.eclipse.jetty.client.Response answer, EndPoint server, Callback done) {
        EndPoint caller = request.getConnectionMetaData().getConnection().getEndPoint();
        ByteBufferPool buffers = request.getComponents().getByteBufferPool();
        Tunnel toServer = new Tunnel(caller, server, request.getComponents().getExecutor(), buffers);
        Tunnel toCaller = new Tunnel(server, caller, request.getComponents().getExecutor(), buffers);
        caller.setIdleTimeout(silentMs);
        server.setIdleTimeout(silentMs);
        RelayedRequest relayed = RelayedRequest.of(request);
        relayed.join();
        relayed.attempt().answered(answer.getStatus());
        toServer.whenClosed(relayed.attempt()::ended);
        // The server can send immediately, but its bytes are only read after the client has the response.
        toServer.whenOpen(() -> server.upgrade(toCaller));
        response.setStatus(answer.getStatus());
        for (HttpField field : answer.getHeaders()) {
            if (field.getHeader() != HttpHeader.DATE) {
                response.getHeaders().add(field);
            }
        }
        RelayHandler.passBack(request, response.getHeaders());
        request.setAttribute(HttpStream.UPGRADE_CONNECTION_ATTRIBUTE, toServer);
        done.succeeded();
        callback.succeeded();
    }
}
