package io.slipway.http.jetty;

import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Overload;
import io.slipway.http.Query;
import io.slipway.http.SidePort;
import io.slipway.http.StreamQueue;
import io.slipway.http.tls.Revocation;
import io.slipway.http.tls.ServerTls;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.IO;
import org.eclipse.jetty.util.component.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts Jetty's requests and writes the responses. Thread-safe.
 *
 * <p>Requests without a body are handled on the thread that read them, which avoids two thread switches (measured: 1.6
 * times the requests per CPU-second). Those with a body take longer to read and check, and get a thread of the pool.
 */
final class RequestHandler extends Handler.Abstract {
    private static final Logger LOG = LoggerFactory.getLogger(RequestHandler.class);
    private static final byte[] NO_BODY = new byte[0];
    private static final int FILE_BUFFER_BYTES = 32 * 1024;

    private final HttpHandler handler;
    private final int maxBodyBytes;
    private final BodyBudget bodies;
    /** A separate budget, so that other clients cannot use the memory for the cluster's nodes. */
    private final BodyBudget nodesBodies;

    private final FullWriter wholeBodies;
    private final int maxStreamQueueBytes;
    private final boolean secureOnly;
    private final Revocation revocation;
    private final Predicate<String> relayed;
    private final RelayHandler relays = new RelayHandler();
    private final Set<StreamQueue> streams = ConcurrentHashMap.newKeySet();
    private volatile boolean ending;

    /**
     * @param handler never fails
     * @param answersBytes the maximum total size of large responses in memory
     */
    RequestHandler(HttpHandler handler, HttpServerConfig config, long answersBytes) {
        super(InvocationType.NON_BLOCKING);
        this.handler = handler;
        this.maxBodyBytes = config.maxBodyBytes();
        this.bodies = new BodyBudget(config.maxBodiesBytes());
        this.nodesBodies = new BodyBudget(config.maxBodiesBytes());
        this.wholeBodies = new FullWriter(answersBytes);
        this.maxStreamQueueBytes = config.maxStreamQueueBytes();
        this.secureOnly = config.tls().isPresent();
        this.revocation = config.tls().map(ServerTls::revocation).orElse(Revocation.NONE);
        this.relayed = config.relayed();
    }

    @Override
    public boolean handle(Request request, Response response, Callback completion) {
        if (secureOnly && !TlsConnections.isSecure(request)) {
            refuse(
                    request,
                    response,
                    completion,
                    HttpResponse.message(400, "this port requires HTTPS: use https:// instead of http://"));
            return true;
        }
        Optional<String> revoked = TlsConnections.refusal(request, revocation);
        if (revoked.isPresent()) {
            LOG.warn("refused {}: {}", Request.getRemoteAddr(request), revoked.get());
            refuse(request, response, completion, HttpResponse.message(403, revoked.get()));
            return true;
        }
        if (isRelayed(request)) {
            answer(request, response, NO_BODY, false, completion);
        } else if (RecordRequests.isOne(request)) {
            readRecords(request, response, completion);
        } else {
            readBody(request, response, completion);
        }
        return true;
    }

    private boolean isRelayed(Request request) {
        String path = request.getHttpURI().getDecodedPath();
        return path != null && relayed.test(path);
    }

    private void readRecords(Request request, Response response, Callback completion) {
        request.getComponents()
                .getExecutor()
                .execute(new RecordRequests(
                        request,
                        body -> handler.handle(convert(request, body, false)),
                        answer -> refuse(request, response, completion, answer)));
    }

    private void readBody(Request request, Response response, Callback completion) {
        AtomicReference<@Nullable BodyReader> reading = new AtomicReference<>();
        Callback callback = Callback.from(completion, () -> {
            BodyReader read = reading.get();
            if (read != null) {
                read.release();
            }
        });
        BodyBudget budget = TlsConnections.peer(request).isPresent() ? nodesBodies : bodies;
        BodyReader reader = new BodyReader(request, maxBodyBytes, budget, (body, failure) -> {
            if (failure == null) {
                answer(request, response, body, true, callback);
            } else if (failure instanceof BodyReader.TooLong) {
                refuse(request, response, callback, tooLong());
            } else if (failure instanceof BodyReader.Busy) {
                refuse(
                        request,
                        response,
                        callback,
                        Overload.answer("the bodies of other requests use all available memory"));
            } else {
                callback.failed(failure);
            }
        });
        reading.set(reader);
        if (hasBody(request)) {
            request.getComponents().getExecutor().execute(reader);
        } else {
            reader.run();
        }
    }

    private static boolean hasBody(Request request) {
        return request.getLength() > 0 || request.getHeaders().contains(HttpHeader.TRANSFER_ENCODING);
    }

    /** @param withQuery whether to parse the query and refuse invalid ones; if not, the proxied server does that */
    private void answer(Request request, Response response, byte[] body, boolean withQuery, Callback callback) {
        HttpRequest converted;
        try {
            converted = convert(request, body, withQuery);
        } catch (IllegalArgumentException e) {
            write(request, response, HttpResponse.message(400, "invalid address: " + e.getMessage()), callback);
            return;
        }
        // Handlers can take long: the idle time-out only applies to connections that wait for a request.
        request.addIdleTimeoutListener(timeout -> false);
        handler.handle(converted).whenComplete((answer, unused) -> {
            try {
                write(request, response, answer, callback);
            } catch (RuntimeException | Error e) {
                LOG.error("{} {}: cannot write the response", converted.method(), converted.path(), e);
                callback.failed(e);
            }
        });
    }

    private static HttpRequest convert(Request request, byte[] body, boolean withQuery) {
        HttpURI uri = request.getHttpURI();
        String path = uri.getDecodedPath();
        if (path != null && (path + "/").contains("/../")) {
            throw new IllegalArgumentException("the path has '..' after decoding: " + uri.getPath());
        }
        String query = withQuery ? uri.getQuery() : null;
        HttpRequest converted = new HttpRequest(
                request.getMethod(),
                path == null || !path.startsWith("/") ? "/" : path,
                query == null ? Query.NONE : Query.parse(query),
                Headers.gather(to -> request.getHeaders().forEach(field -> {
                    String value = field.getValue();
                    to.accept(field.getName(), value == null ? "" : value);
                })),
                body,
                Request.getRemoteAddr(request),
                TlsConnections.peer(request));
        SidePort side = request.getConnectionMetaData().getConnector().getBean(SidePort.class);
        return side == null ? converted : converted.with(SidePort.class, side);
    }

    private HttpResponse tooLong() {
        return HttpResponse.message(413, "the request body exceeds the maximum of " + maxBodyBytes + " bytes");
    }

    private void refuse(Request request, Response response, Callback callback, HttpResponse refusal) {
        // The rest of the body is not read, so the connection cannot be reused.
        response.getHeaders().put(HttpHeader.CONNECTION, "close");
        write(request, response, refusal, callback);
    }

    private void write(Request request, Response response, HttpResponse answer, Callback callback) {
        if (answer instanceof HttpResponse.Relay relay) {
            started().relay(request, response, relay, callback);
            return;
        }
        if (hasBody(request) && isRelayed(request) && !request.consumeAvailable()) {
            // Nobody reads the rest of this body, so the client must not send another request after it.
            response.getHeaders().put(HttpHeader.CONNECTION, "close");
        }
        response.setStatus(answer.status());
        answer.headers().forEach((name, value) -> {
            if (!isFraming(name)) {
                response.getHeaders().add(name, value);
            }
        });
        if (answer instanceof HttpResponse.Full full) {
            if (full.body().length > 0 || !isBodyless(full.status())) {
                response.getHeaders().put(HttpHeader.CONTENT_LENGTH, full.body().length);
            }
            wholeBodies.write(request, response, full.body(), callback);
        } else if (answer instanceof HttpResponse.File file) {
            writeFile(request, response, file, callback);
        } else if (answer instanceof HttpResponse.Stream stream) {
            writeStream(request, response, stream, callback);
        }
    }

    /** Started for the first proxied request, because most servers never have one. */
    private RelayHandler started() {
        synchronized (relays) {
            if (!relays.isRunning()) {
                relays.setServer(getServer());
                LifeCycle.start(relays);
            }
        }
        return relays;
    }

    @Override
    protected void doStop() throws Exception {
        LifeCycle.stop(relays);
        super.doStop();
    }

    /** Whether the server sets this field itself, see {@link HttpResponse#headers}. */
    private static boolean isFraming(String name) {
        return name.equalsIgnoreCase("Content-Length")
                || name.equalsIgnoreCase("Transfer-Encoding")
                || name.equalsIgnoreCase("Connection");
    }

    private static boolean isBodyless(int status) {
        return status == 204 || status == 304;
    }

    private void writeFile(Request request, Response response, HttpResponse.File file, Callback callback) {
        try {
            SeekableByteChannel content = file.content().open();
            Callback closing = Callback.from(callback, () -> IO.close(content));
            long length = content.size();
            response.getHeaders().put(HttpHeader.CONTENT_LENGTH, length);
            if (request.getMethod().equals("HEAD")) {
                response.write(true, null, closing);
                return;
            }
            ByteBufferPool.Sized buffers =
                    new ByteBufferPool.Sized(request.getComponents().getByteBufferPool(), false, FILE_BUFFER_BYTES);
            Content.copy(Content.Source.from(buffers, content, 0, length), response, closing);
        } catch (IOException e) {
            response.reset();
            boolean gone = e instanceof NoSuchFileException;
            if (!gone) {
                LOG.warn("{} {}: cannot read the file", request.getMethod(), request.getHttpURI(), e);
            }
            write(
                    request,
                    response,
                    gone
                            ? HttpResponse.message(404, "the file does not exist any more")
                            : HttpResponse.message(500, "cannot read the file; see the server's log"),
                    callback);
        }
    }

    private void writeStream(Request request, Response response, HttpResponse.Stream stream, Callback callback) {
        if (request.getMethod().equals("HEAD")) {
            response.write(true, null, callback);
            return;
        }
        Optional<String> length = stream.headers().first("Content-Length");
        if (length.isPresent()) {
            response.getHeaders().put(HttpHeader.CONTENT_LENGTH, length.get());
        } else if (request.getConnectionMetaData().getHttpVersion() == HttpVersion.HTTP_1_1) {
            // Also after "Connection: close", which pymesos sends; it refuses a stream without chunks.
            response.getHeaders().put(HttpHeader.TRANSFER_ENCODING, "chunked");
        }
        StreamQueue queue = new StreamQueue(maxStreamQueueBytes, new StreamWriter(request, response, callback));
        streams.add(queue);
        queue.onClose(() -> streams.remove(queue));
        if (ending) {
            queue.close();
        }
        queue.send(new byte[0]); // sends the header immediately
        stream.body().open(queue);
    }

    /** Ends all streams, including new ones. */
    void endStreams() {
        ending = true;
        streams.forEach(StreamQueue::close);
    }
}
