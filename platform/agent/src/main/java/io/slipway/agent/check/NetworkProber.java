package io.slipway.agent.check;

import io.slipway.agent.container.Container;
import io.slipway.http.tls.TlsContexts;
import io.slipway.mesosapi.CheckResults;
import io.slipway.mesosapi.HealthCheck;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.loop.Failures;
import io.slipway.runtime.web.WebClient;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.CompletionHandler;
import java.nio.channels.UnresolvedAddressException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Probes tasks over HTTP, HTTPS and TCP, and by commands in their container.
 *
 * <p>As in Mesos, certificates are not verified: a health check tests whether the task works, not its identity.
 */
public final class NetworkProber {
    private static final String LOOPBACK = "127.0.0.1";

    /** For lookups: a name server that does not answer blocks one of these, not the agent's loop or other work. */
    private static final int THREADS = 2;

    /** How long a probe waits for a name server; {@link Probing} adds it to the check's own time-out. */
    private static final Duration LOOKUP_PATIENCE = Duration.ofMillis(500);

    /** The statuses that redirect to another address; others below 400, such as 304, count as success. */
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);

    private static final int MAX_REDIRECTS = 20;

    private final HttpClient client;
    private final HostLookup hosts;
    private final TeamReach reach;

    /** @param threads process responses, without blocking */
    public NetworkProber(Executor threads) {
        this(threads, InetAddress::getByName);
    }

    NetworkProber(Executor threads, HostLookup.Resolver resolver) {
        ThreadPoolExecutor own = new ThreadPoolExecutor(
                THREADS, THREADS, 30, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), Daemons.named("health-checks"));
        own.allowCoreThreadTimeOut(true);
        this.hosts = new HostLookup(resolver, own);
        this.client = WebClient.plain()
                .proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(TlsContexts.unverified())
                .executor(threads)
                .build();
        this.reach = TeamReach.ALL;
    }

    private NetworkProber(NetworkProber shared, TeamReach reach) {
        this.client = shared.client;
        this.hosts = shared.hosts;
        this.reach = reach;
    }

    /** Returns a prober that only connects to what a task's team may reach, also after a redirect. */
    public NetworkProber within(TeamReach team) {
        return new NetworkProber(this, team);
    }

    private CompletableFuture<Try> ifAllowed(URI server, boolean first, Supplier<CompletableFuture<Try>> probe) {
        return reach.checkAsync(server)
                .handle((allowed, failure) -> failure == null
                        ? probe.get()
                        : CompletableFuture.completedFuture(new Try(
                                Prober.Answer.failure(server + ": " + words(failure, Duration.ZERO)),
                                first && isRefusal(failure))))
                .thenCompose(Function.identity());
    }

    /**
     * A prober for one task.
     *
     * @param host the task's address, for probes without one
     */
    public Prober of(String host, Container container) {
        return (given, timeout) -> {
            HealthCheck.Probe probe = direct(given, container);
            if (probe instanceof HealthCheck.Http http) {
                String other = http.host();
                return other != null
                        ? reaching(
                                other,
                                found -> http(http, found, !found.equals(other), timeout)
                                        .thenApply(Try::answer))
                        : reaching(
                                host,
                                found -> orLoopback(
                                        http(http, found, !found.equals(host), timeout),
                                        () -> http(http, LOOPBACK, false, timeout)));
            }
            if (probe instanceof HealthCheck.Tcp tcp) {
                Optional<InetSocketAddress> own = container.direct(tcp.port());
                if (own.isPresent()) {
                    return tcp(own.get().getHostString(), own.get().getPort(), timeout)
                            .thenApply(Try::answer);
                }
                return reaching(
                        host,
                        found -> orLoopback(tcp(found, tcp.port(), timeout), () -> tcp(LOOPBACK, tcp.port(), timeout)));
            }
            if (probe instanceof HealthCheck.Command command) {
                return command(command, container, timeout);
            }
            throw new IllegalStateException("unknown probe: " + probe);
        };
    }

    /** Whether a port of a task accepts connections at the address that others use, and not only on loopback. */
    public CompletableFuture<Boolean> accepts(String host, Container container, int port, Duration timeout) {
        InetSocketAddress address =
                container.direct(port).orElseGet(() -> InetSocketAddress.createUnresolved(host, port));
        return reaching(
                        address.getHostString(),
                        found -> tcp(found, address.getPort(), timeout).thenApply(Try::answer))
                .thenApply(answer -> answer.kind() != Prober.Answer.Kind.FAILURE);
    }

    /** @param refused whether the connection was refused */
    private record Try(Prober.Answer answer, boolean refused) {}

    /**
     * Mesos always probes the loopback address, where a task can listen that no other machine should reach. Here that
     * is the second try, when the task's address refuses the connection. If both do, the result of the first is
     * reported.
     */
    private static CompletableFuture<Prober.Answer> orLoopback(
            CompletableFuture<Try> first, Supplier<CompletableFuture<Try>> loopback) {
        return first.thenCompose(tried -> tried.refused
                ? loopback.get().thenApply(second -> second.refused ? tried.answer : second.answer)
                : CompletableFuture.completedFuture(tried.answer));
    }

    private static boolean isRefusal(@Nullable Throwable failure) {
        Throwable cause = failure == null ? null : Failures.cause(failure);
        return cause instanceof ConnectException;
    }

    /** An HTTP probe goes to the container's own address, if it has one. */
    private static HealthCheck.Probe direct(HealthCheck.Probe probe, Container container) {
        if (!(probe instanceof HealthCheck.Http http) || http.host() != null) {
            return probe;
        }
        return container
                .direct(http.port())
                .map(own -> new HealthCheck.Http(
                        http.scheme(),
                        own.getHostString(),
                        own.getPort(),
                        http.path(),
                        http.ignoreInformational(),
                        http.followRedirects()))
                .orElse(http);
    }

    /** A name that cannot be resolved is a problem of the machine and says nothing about the task. */
    private CompletableFuture<Prober.Answer> reaching(
            String host, Function<String, CompletableFuture<Prober.Answer>> probe) {
        return hosts.find(host, LOOKUP_PATIENCE)
                .thenCompose(found -> found.map(probe)
                        .orElseGet(() -> CompletableFuture.completedFuture(
                                new Prober.Answer(Prober.Answer.Kind.NONE, "cannot resolve host " + host))));
    }

    private static Prober.Answer failure(@Nullable Throwable failure, String words) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof UnresolvedAddressException || cause instanceof UnknownHostException) {
                return new Prober.Answer(Prober.Answer.Kind.NONE, words);
            }
        }
        return Prober.Answer.failure(words);
    }

    /** @param renamed whether the host is not the usual one: a healthy task may refuse a request for another host */
    private CompletableFuture<Try> http(HealthCheck.Http probe, String host, boolean renamed, Duration timeout) {
        URI uri;
        try {
            String path = probe.path().startsWith("/") ? probe.path() : "/" + probe.path();
            uri = new URI(probe.scheme() + "://" + bracketed(host) + ":" + probe.port() + path);
        } catch (URISyntaxException e) {
            return CompletableFuture.completedFuture(new Try(
                    Prober.Answer.failure("'" + probe.path() + "' is not a valid path: " + e.getReason()), false));
        }
        return visit(new Visit(probe, uri, renamed, timeout, 0));
    }

    /** @param redirects how many have led to {@code uri} */
    private record Visit(HealthCheck.Http probe, URI uri, boolean renamed, Duration timeout, int redirects) {
        Visit at(URI next) {
            return new Visit(probe, next, renamed, timeout, redirects + 1);
        }
    }

    private CompletableFuture<Try> visit(Visit visit) {
        URI uri = visit.uri;
        HttpRequest request = HttpRequest.newBuilder(uri)
                .timeout(visit.timeout)
                .header("User-Agent", "slipway-health-check")
                .build();
        return ifAllowed(uri, visit.redirects == 0, () -> send(request, visit));
    }

    private CompletableFuture<Try> send(HttpRequest request, Visit visit) {
        URI uri = visit.uri;
        BodyStart body = new BodyStart();
        return client.sendAsync(request, HttpResponse.BodyHandlers.ofByteArrayConsumer(body))
                .handle((response, failure) -> response == null
                        ? CompletableFuture.completedFuture(new Try(
                                failure(failure, "GET " + uri + ": " + words(failure, visit.timeout)),
                                visit.redirects == 0 && isRefusal(failure)))
                        : answered(visit, response, body))
                .thenCompose(Function.identity());
    }

    private CompletableFuture<Try> answered(Visit visit, HttpResponse<Void> response, BodyStart body) {
        int status = response.statusCode();
        Optional<String> location = visit.probe.followRedirects() && REDIRECTS.contains(status)
                ? response.headers().firstValue("Location")
                : Optional.empty();
        if (location.isEmpty()) {
            Prober.Answer answer = judge(
                    visit.uri,
                    status,
                    visit.probe.ignoreInformational(),
                    visit.renamed,
                    visit.redirects == 0 ? body.reason() : "");
            String type = response.headers().firstValue("Content-Type").orElse("");
            return CompletableFuture.completedFuture(
                    new Try(answer.with(new CheckResults.Response(status, type, body.text())), false));
        }
        String words = "GET " + visit.uri + " answered " + status + " and redirects to " + location.get();
        if (visit.redirects == MAX_REDIRECTS) {
            return CompletableFuture.completedFuture(
                    new Try(Prober.Answer.failure(words + ": too many redirects"), false));
        }
        try {
            return visit(visit.at(visit.uri.resolve(location.get())));
        } catch (IllegalArgumentException e) {
            return CompletableFuture.completedFuture(
                    new Try(Prober.Answer.failure(words + ", which is not a valid URL"), false));
        }
    }

    private static Prober.Answer judge(
            URI uri, int status, boolean ignoreInformational, boolean renamed, String reason) {
        String words = "GET " + uri + " answered " + status;
        boolean wanted = status >= 200 && status < 400;
        if ((status < 200 && ignoreInformational) || (renamed && status >= 400 && status < 500)) {
            return new Prober.Answer(Prober.Answer.Kind.NONE, words);
        }
        return wanted
                ? Prober.Answer.success(words)
                : Prober.Answer.failure(words + Prober.Answer.EXPECTED_STATUS + reason);
    }

    private CompletableFuture<Try> tcp(String host, int port, Duration timeout) {
        return ifAllowed(URI.create("tcp://" + bracketed(host) + ":" + port), true, () -> connect(host, port, timeout));
    }

    private static CompletableFuture<Try> connect(String host, int port, Duration timeout) {
        CompletableFuture<Try> answer = new CompletableFuture<>();
        String what = "connection to " + bracketed(host) + ":" + port;
        try {
            AsynchronousSocketChannel channel = AsynchronousSocketChannel.open();
            answer.completeOnTimeout(
                            new Try(
                                    Prober.Answer.failure(what + ": no answer within " + timeout.toMillis() + " ms"),
                                    false),
                            timeout.toMillis(),
                            TimeUnit.MILLISECONDS)
                    .whenComplete((done, failure) -> closeQuietly(channel));
            channel.connect(new InetSocketAddress(host, port), channel, new CompletionHandler<>() {
                @Override
                public void completed(@Nullable Void result, AsynchronousSocketChannel connected) {
                    answer.complete(new Try(Prober.Answer.success(what + " accepted"), false));
                }

                @Override
                public void failed(Throwable failure, AsynchronousSocketChannel unconnected) {
                    answer.complete(new Try(
                            Prober.Answer.failure(what + ": " + words(failure, Duration.ZERO)), isRefusal(failure)));
                }
            });
        } catch (IOException | RuntimeException e) {
            answer.complete(new Try(failure(e, what + ": " + e), false));
        }
        return answer;
    }

    private static CompletableFuture<Prober.Answer> command(
            HealthCheck.Command probe, Container container, Duration timeout) {
        return container.execute(probe.command(), timeout).handle((outcome, failure) -> {
            if (outcome == null) {
                return new Prober.Answer(Prober.Answer.Kind.NONE, "the command could not be run: " + failure);
            }
            String output = outcome.output().isEmpty() ? "" : ": " + outcome.output();
            Integer code = outcome.code();
            if (code == null) {
                return Prober.Answer.failure("the command " + outcome.output());
            }
            return code == 0
                    ? Prober.Answer.success("the command exited with 0").with(code)
                    : Prober.Answer.failure("the command exited with " + code + output)
                            .with(code);
        });
    }

    private static String words(@Nullable Throwable failure, Duration timeout) {
        Throwable cause = failure == null ? null : Failures.cause(failure);
        if (cause instanceof HttpTimeoutException) {
            return "no answer within " + timeout.toMillis() + " ms";
        }
        if (cause instanceof ConnectException || cause == null) {
            return "connection refused";
        }
        return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    }

    private static String bracketed(String host) {
        return host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
    }

    private static void closeQuietly(AsynchronousSocketChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            return; // nothing was sent, so a failed close loses nothing
        }
    }
}
