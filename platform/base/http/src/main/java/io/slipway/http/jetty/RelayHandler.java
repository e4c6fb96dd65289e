package io.slipway.http.jetty;

import io.slipway.http.Forwarding;
import io.slipway.http.Headers;
import io.slipway.http.HttpResponse;
import io.slipway.http.Servers;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.ListIterator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.HttpUpgrader;
import org.eclipse.jetty.client.UpgradeProtocolHandler;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EofException;
import org.eclipse.jetty.proxy.ProxyHandler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@link HttpResponse.Relay}: passes bodies in both directions at the speed of the slower side, without
 * keeping them in memory. Thread-safe.
 *
 * <p>The only supported protocol upgrade is WebSocket: with HTTP/2, further requests would not be checked.
 */
final class RelayHandler extends ProxyHandler {
    private static final Logger LOG = LoggerFactory.getLogger(RelayHandler.class);
    private static final String POLICY = "Content-Security-Policy";
    private static final int CONNECTIONS_MAX = 2048;
    private static final int SWITCHING = 101;

    /** Long enough to send a lost SYN again. */
    private static final long CONNECT_MS = 2_500;

    /**
     * How long idle connections are reused. Servers close theirs after 2 s or more, and a request sent at that moment
     * would be lost.
     */
    private static final long KEPT_MS = 1_500;

    /** Servers change with every release of an app. */
    private static final long FORGOTTEN_MS = 60_000;

    /** The time-out for a silent server during a response, and for a silent WebSocket. */
    private static final long SILENT_MS = TimeUnit.MINUTES.toMillis(10);

    private static final Pattern ESCAPE = Pattern.compile("%[0-9A-Fa-f]{2}");

    RelayHandler() {
        setUseServerThreadPool(true);
    }

    /** Proxies {@code request} as defined by {@code relay}. */
    void relay(Request request, Response response, HttpResponse.Relay relay, Callback callback) {
        RelayedRequest relayed = RelayedRequest.begin(request, relay);
        relay.headers().forEach(response.getHeaders()::add);
        if (relayed.next()) {
            try {
                handle(request, response, Callback.from(callback, relayed::over));
            } catch (RuntimeException e) {
                relayed.over(); // else the request would be counted forever
                throw e;
            }
        } else {
            Response.writeError(request, response, callback, 503, "no server is available for this request");
        }
    }

    @Override
    protected void doStart() throws Exception {
        super.doStart();
        getHttpClient().getProtocolHandlers().put(new UpgradeProtocolHandler() {
            @Override
            protected boolean acceptHeaders(
                    org.eclipse.jetty.client.Request sent, org.eclipse.jetty.client.Response answer) {
                return true; // treats unrequested upgrades as failures
            }
        });
    }

    /** Services mostly have self-signed certificates: TLS only encrypts here and does not authenticate. */
    @Override
    protected void configureHttpClient(HttpClient client) {
        super.configureHttpClient(client);
        client.setUserAgentField(null);
        client.setMaxConnectionsPerDestination(CONNECTIONS_MAX);
        client.setConnectTimeout(CONNECT_MS);
        client.setIdleTimeout(KEPT_MS);
        client.setDestinationIdleTimeout(FORGOTTEN_MS);
        client.setSslContextFactory(new SslContextFactory.Client(true));
    }

    @Override
    protected HttpURI rewriteHttpURI(Request request) {
        RelayedRequest relayed = RelayedRequest.of(request);
        String path = without(relayed.relay().dropped(), request.getHttpURI().getPath());
        return HttpURI.build(relayed.attempt().server())
                .path(readable(path))
                .query(
                        request.getHttpURI().getQuery() == null
                                ? null
                                : readable(request.getHttpURI().getQuery()));
    }

    /** Escapes what Jetty's client cannot write: non-ASCII characters, and a percent sign that starts no escape. */
    static String readable(String text) {
        StringBuilder readable = new StringBuilder();
        for (int at = 0; at < text.length(); at += Character.charCount(text.codePointAt(at))) {
            int character = text.codePointAt(at);
            if (character > '~') {
                readable.append(URLEncoder.encode(Character.toString(character), StandardCharsets.UTF_8));
            } else if (character == '%'
                    && !ESCAPE.matcher(text).region(at, text.length()).lookingAt()) {
                readable.append("%25");
            } else {
                readable.append((char) character);
            }
        }
        return readable.toString();
    }

    /**
     * Browsers do not encode some characters that a {@link URI} cannot have, such as a bar; these are passed on
     * unchanged.
     */
    @Override
    protected org.eclipse.jetty.client.Request newProxyToServerRequest(Request request, HttpURI to) {
        try {
            return super.newProxyToServerRequest(request, to);
        } catch (IllegalArgumentException e) {
            LOG.trace("{} is not a URI", to, e);
            return getHttpClient()
                    .newRequest(RelayedRequest.of(request).attempt().server())
                    .method(request.getMethod())
                    .path(to.getPathQuery());
        }
    }

    /** Removes the first segments of an encoded path; empty ones do not count. */
    static String without(int segments, String path) {
        int at = 0;
        for (int dropped = 0; dropped < segments && at < path.length(); dropped++) {
            while (at < path.length() && path.charAt(at) == '/') {
                at++;
            }
            while (at < path.length() && path.charAt(at) != '/') {
                at++;
            }
        }
        return at == path.length() ? "/" : path.substring(at);
    }

    @Override
    protected void copyRequestHeaders(Request from, org.eclipse.jetty.client.Request to) {
        Headers fields = RelayedRequest.of(from).relay().request();
        to.headers(headers -> {
            Forwarding.endToEnd(fields).forEach(headers::add);
            if (opensWebSocket(from)) {
                headers.put(HttpHeader.CONNECTION, "Upgrade");
                headers.put(HttpHeader.UPGRADE, "websocket");
            }
        });
    }

    private static boolean opensWebSocket(Request request) {
        HttpFields fields = request.getHeaders();
        return request.getMethod().equals("GET")
                && fields.contains(HttpHeader.CONNECTION, "upgrade")
                && fields.contains(HttpHeader.UPGRADE, "websocket");
    }

    /** The relay already has the header fields about the client. */
    @Override
    protected void addProxyHeaders(Request from, org.eclipse.jetty.client.Request to) {
        LOG.trace("{} goes to {}", from.getHttpURI(), to.getURI());
    }

    @Override
    protected void sendProxyToServerRequest(
            Request request, org.eclipse.jetty.client.Request sent, Response response, Callback callback) {
        RelayedRequest relayed = RelayedRequest.of(request);
        sent.idleTimeout(SILENT_MS, TimeUnit.MILLISECONDS);
        relayed.abortBy(() -> sent.abort(new EofException("the proxied request was cancelled")));
        sent.onRequestBegin(begun -> relayed.sent());
        Servers.Attempt attempt = relayed.attempt();
        sent.onRequestSuccess(whole -> attempt.sent());
        if (opensWebSocket(request)) {
            HttpUpgrader.Factory upgrades = version -> new WebSocketRelay(request, response, callback, SILENT_MS);
            sent.attribute(HttpUpgrader.Factory.class.getName(), upgrades);
        } else {
            sent.onRequestSuccess(whole -> relayed.watchCaller());
        }
        super.sendProxyToServerRequest(request, sent, response, callback);
    }

    @Override
    protected org.eclipse.jetty.client.Response.CompleteListener newServerToProxyResponseListener(
            Request request, org.eclipse.jetty.client.Request sent, Response response, Callback callback) {
        return new ProxyResponseListener(request, sent, response, callback) {
            @Override
            public void onHeaders(org.eclipse.jetty.client.Response answer) {
                RelayedRequest.of(request).attempt().answered(answer.getStatus());
                super.onHeaders(answer);
                respond(request, response);
                passBack(request, response.getHeaders());
                keepOwnPolicy(request, response.getHeaders());
            }
        };
    }

    /** A server's fields replace those of the relay. It must not lift this one; browsers obey both. */
    private static void keepOwnPolicy(Request request, HttpFields.Mutable fields) {
        RelayedRequest.of(request).relay().headers().first(POLICY).ifPresent(own -> {
            List<String> given = fields.getValuesList(POLICY);
            fields.put(POLICY, own);
            given.stream().filter(other -> !other.equals(own)).forEach(other -> fields.add(POLICY, other));
        });
    }

    /**
     * If a server does not accept the connection, the client's must stay open, because the next server gets the body.
     */
    @Override
    protected org.eclipse.jetty.client.Request.Content newProxyToServerRequestContent(
            Request request, Response response, org.eclipse.jetty.client.Request sent) {
        RelayedRequest relayed = RelayedRequest.of(request);
        return new ProxyRequestContent(request) {
            @Override
            public Content.Chunk read() {
                Content.Chunk chunk = super.read();
                if (Content.Chunk.isFailure(chunk)) {
                    relayed.callerFailed();
                }
                return chunk;
            }

            @Override
            public void fail(Throwable failure, boolean last) {
                if (relayed.isSent()) {
                    super.fail(failure, last);
                }
            }
        };
    }

    /** This server sets its own date. */
    @Override
    protected @Nullable HttpField filterServerToProxyResponseField(HttpField field) {
        return field.getHeader() == HttpHeader.DATE ? null : field;
    }

    private static void respond(Request request, Response response) {
        if (RelayedRequest.of(request).responding()) {
            response.getHeaders().put(HttpFields.CONNECTION_CLOSE);
        }
    }

    /** Filters the header fields of a response. */
    static void passBack(Request request, HttpFields.Mutable fields) {
        HttpResponse.AnswerField decides = RelayedRequest.of(request).relay().answer();
        for (ListIterator<HttpField> each = fields.listIterator(); each.hasNext(); ) {
            HttpField field = each.next();
            String value = field.getValue() == null ? "" : field.getValue();
            Optional<String> passed = decides.pass(field.getName(), value);
            if (passed.isEmpty()) {
                each.remove();
            } else if (!passed.get().equals(value)) {
                each.set(new HttpField(field.getName(), passed.get()));
            }
        }
    }

    @Override
    protected void onServerToProxyResponseFailure(
            Request request,
            org.eclipse.jetty.client.Request sent,
            org.eclipse.jetty.client.@Nullable Response answer,
            Response response,
            Callback callback,
            Throwable failure) {
        RelayedRequest relayed = RelayedRequest.of(request);
        URI server = relayed.attempt().server();
        if (answer != null && answer.getStatus() == SWITCHING && sent.getConnection() != null) {
            sent.getConnection().close(); // it uses a protocol that was not requested
        }
        boolean silent = answer == null || answer.getStatus() == 0;
        String why = RelayErrors.words(failure);
        LOG.info(
                "{} {}: {} did not respond: {}",
                request.getMethod(),
                request.getHttpURI().getPath(),
                server,
                why);
        LOG.debug("{} did not respond", server, failure);
        if (silent && relayed.passedOn(failure)) {
            handle(request, response, callback);
            return;
        }
        respond(request, response);
        int others = relayed.refusals() - 1;
        Response.writeError(
                request,
                response,
                callback,
                failure instanceof TimeoutException ? 504 : 502,
                "the service at " + server + " did not respond: " + why
                        + (others > 0 ? "; " + others + " others did not respond either" : ""));
    }
}
