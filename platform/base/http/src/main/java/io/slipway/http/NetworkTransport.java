package io.slipway.http;

import io.slipway.http.tls.TlsContexts;
import io.slipway.runtime.loop.Failures;
import io.slipway.runtime.pem.Expiry;
import io.slipway.runtime.web.WebClient;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Sends requests over the network with HTTP/1.1, using the JDK's client. Does not follow redirects. */
public final class NetworkTransport implements HttpTransport {
    /** The time-out for connecting. */
    public static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /** The time-out for the header of a response. */
    public static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(30);

    /** Header fields that the JDK's client sets itself and refuses from others. */
    private static final Set<String> OWN_FIELDS =
            Set.of("connection", "content-length", "expect", "host", "transfer-encoding", "upgrade");

    private final String base;
    private final Duration answerTimeout;
    private final HttpClient client;

    /** Uses the default time-outs. */
    public NetworkTransport(URI base) {
        this(base, CONNECT_TIMEOUT, ANSWER_TIMEOUT);
    }

    /**
     * Creates a transport to one server.
     *
     * @param base such as {@code http://127.0.0.1:7070}; its path is added before the path of every request
     * @throws IllegalArgumentException if {@code base} is no http or https address
     */
    public NetworkTransport(URI base, Duration connectTimeout, Duration answerTimeout) {
        this(base, connectTimeout, answerTimeout, Optional.empty());
    }

    /**
     * Creates a transport to one server.
     *
     * @param base such as {@code https://127.0.0.1:7070}
     * @param tls trusted authorities and client certificate; if empty, the machine's authorities and no certificate
     * @throws IllegalArgumentException if {@code base} is no http or https address
     */
    public NetworkTransport(URI base, Duration connectTimeout, Duration answerTimeout, Optional<SSLContext> tls) {
        this(base, answerTimeout, client(base, connectTimeout, tls));
    }

    private NetworkTransport(URI base, Duration answerTimeout, HttpClient client) {
        boolean http = "http".equals(base.getScheme()) || "https".equals(base.getScheme());
        if (!http || base.getHost() == null || base.getRawQuery() != null) {
            throw new IllegalArgumentException(
                    "address '" + base + "': expected such as http://127.0.0.1:7070, without a query");
        }
        String text = base.toString();
        this.base = text.endsWith("/") ? text.substring(0, text.length() - 1) : text;
        this.answerTimeout = answerTimeout;
        this.client = client;
    }

    private static HttpClient client(URI base, Duration connectTimeout, Optional<SSLContext> tls) {
        HttpClient.Builder builder = WebClient.plain().connectTimeout(connectTimeout);
        if ("https".equals(base.getScheme())) {
            builder.sslParameters(TlsContexts.parameters());
            tls.ifPresent(builder::sslContext);
        }
        return builder.build();
    }

    /** A transport to another server with the same scheme, which shares this one's threads and connection pool. */
    public NetworkTransport to(URI other) {
        return new NetworkTransport(other, answerTimeout, client);
    }

    @Override
    public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
        URI url = request.url(base);
        return client.sendAsync(convert(url, request).timeout(answerTimeout).build(), BodyHandlers.ofByteArray())
                .handle((answer, failure) -> {
                    if (failure != null) {
                        throw new CompletionException(explain(request.method() + " " + url, failure));
                    }
                    return new HttpResponse.Full(answer.statusCode(), headers(answer.headers()), answer.body());
                });
    }

    @Override
    public StreamHandle stream(HttpRequest request, StreamListener listener) {
        URI url = request.url(base);
        Receiver receiver = new Receiver(listener);
        CompletableFuture<@Nullable Void> begun = new CompletableFuture<>();
        var exchange = client.sendAsync(convert(url, request).build(), answer -> {
            if (begun.complete(null)) {
                listener.onHeaders(answer.statusCode(), headers(answer.headers()));
            }
            return receiver;
        });
        begun.orTimeout(answerTimeout.toMillis(), TimeUnit.MILLISECONDS).whenComplete((unused, late) -> {
            if (late != null) {
                receiver.end(explain(request.method() + " " + url, new HttpTimeoutException("late")));
                exchange.cancel(true);
            }
        });
        exchange.whenComplete((unused, failure) -> {
            if (failure == null) {
                receiver.end(null);
            } else {
                receiver.end(explain(request.method() + " " + url, failure));
            }
            begun.complete(null);
        });
        return () -> {
            if (receiver.close()) {
                exchange.cancel(true);
            }
        };
    }

    private java.net.http.HttpRequest.Builder convert(URI url, HttpRequest request) {
        var builder = java.net.http.HttpRequest.newBuilder(url);
        request.headers().forEach((name, value) -> {
            if (!OWN_FIELDS.contains(name.toLowerCase(Locale.ROOT))) {
                builder.header(name, value);
            }
        });
        byte[] body = request.body();
        return builder.method(
                request.method(), body.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body));
    }

    private static Headers headers(java.net.http.HttpHeaders from) {
        return Headers.gather(to -> from.map().forEach((name, values) -> {
            values.forEach(value -> to.accept(name, value));
        }));
    }

    private IOException explain(String what, Throwable failure) {
        Throwable cause = Failures.cause(failure);
        if (cause.getCause() instanceof UnresolvedAddressException) {
            return new IOException(what + ": the host name cannot be resolved; check the address " + base, cause);
        }
        if (cause instanceof HttpConnectTimeoutException) {
            return new IOException(
                    what + ": connection timed out; check that the address " + base + " is correct and reachable",
                    cause);
        }
        if (cause instanceof ConnectException) {
            return new IOException(
                    what + ": connection refused; check that the server runs and that " + base + " is its address",
                    cause);
        }
        if (cause instanceof HttpTimeoutException) {
            return new IOException(
                    what + ": no response within " + answerTimeout.toMillis()
                            + " ms; the server is overloaded or hangs",
                    cause);
        }
        if (cause instanceof SSLException) {
            return new IOException(
                    what + ": TLS failed: "
                            + Expiry.in(cause)
                                    .map(date -> "its certificate expired on " + date)
                                    .orElseGet(() -> insecure(cause)),
                    cause);
        }
        String text = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
        return new IOException(what + ": the connection was lost before the end of the response: " + text, cause);
    }

    /** Whether a request has failed because one side has refused the certificate of the other. */
    public static boolean isAboutCertificate(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(10)
                .anyMatch(cause -> cause instanceof CertificateException
                        || (cause instanceof SSLException
                                && String.valueOf(cause.getMessage()).contains("certificate")));
    }

    /** Why a certificate is not trusted, or else the root cause. */
    private static String insecure(Throwable failure) {
        Throwable root = failure;
        while (!(root instanceof CertificateException) && root.getCause() != null && root.getCause() != root) {
            root = root.getCause();
        }
        String text = String.valueOf(root.getMessage());
        return text.contains("SSL message") ? "the server does not use TLS (" + text + "); try http://" : text;
    }

    /** Passes the body on as it arrives. */
    private static final class Receiver implements BodySubscriber<@Nullable Void> {
        private final CompletableFuture<@Nullable Void> result = new CompletableFuture<>();
        private final StreamListener listener;
        private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
        private boolean closed;
        private boolean ended;

        Receiver(StreamListener listener) {
            this.listener = listener;
        }

        @Override
        public CompletionStage<@Nullable Void> getBody() {
            return result;
        }

        @Override
        public void onSubscribe(Flow.Subscription newSubscription) {
            subscription.complete(newSubscription);
            newSubscription.request(1);
        }

        @Override
        public void onNext(List<ByteBuffer> buffers) {
            for (ByteBuffer buffer : buffers) {
                byte[] piece = new byte[buffer.remaining()];
                buffer.get(piece);
                if (isOpen() && piece.length > 0) {
                    listener.onBytes(piece);
                }
            }
            listener.whenReady(() -> subscription.thenAccept(source -> source.request(1)));
        }

        @Override
        public void onError(Throwable failure) {
            result.completeExceptionally(failure);
        }

        @Override
        public void onComplete() {
            result.complete(null);
        }

        private synchronized boolean isOpen() {
            return !closed && !ended;
        }

        void end(@Nullable IOException failure) {
            synchronized (this) {
                if (ended || closed) {
                    return;
                }
                ended = true;
            }
            listener.onEnd(failure == null ? "" : String.valueOf(failure.getMessage()));
        }

        /** Returns false if the response is complete. Its connection may serve another request by then. */
        boolean close() {
            synchronized (this) {
                closed = true;
            }
            if (result.isDone()) {
                return false;
            }
            subscription.thenAccept(Flow.Subscription::cancel);
            return true;
        }
    }
}
