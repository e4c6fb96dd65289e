package io.slipway.universe.registry;

import io.slipway.client.json.Json;
import io.slipway.http.Forwarding;
import io.slipway.http.HeadAsGet;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.Query;
import io.slipway.http.Servers;
import io.slipway.runtime.loop.Failures;
import java.io.IOException;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks each request of the registry's API, and passes it on to Distribution. Thread-safe. */
record Gate(
        Logins logins,
        Distribution distribution,
        Store store,
        Pushes pushes,
        HttpTransport cluster,
        Optional<RemovedTeams> removed,
        Executor worker)
        implements HttpHandler {
    private static final Logger LOG = LoggerFactory.getLogger(Gate.class);
    private static final String NAME = "[a-z0-9][a-z0-9._-]*+(?:/[a-z0-9][a-z0-9._-]*+)*";
    private static final String CATALOG = "/v2/_catalog";
    private static final String UPLOADS = "/blobs/uploads/";
    private static final int PATH_MAX = 512;
    private static final Pattern PATH =
            Pattern.compile("/v2/(" + NAME + ")/(manifests|blobs/uploads|blobs|tags|referrers)/([\\w.:=-]*)");

    /** The server streams these requests, and gives the gate neither their body nor their query. */
    static boolean isRelayed(String path) {
        return !path.equals(CATALOG) && !path.endsWith(UPLOADS);
    }

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        return logins.of(request.headers().first("Authorization"))
                .thenCompose(rights -> rights.isEmpty()
                        ? error(401, "UNAUTHORIZED", logins.hint())
                        : withoutRemovedTeams(request, rights.get()).thenCompose(done -> route(request, rights.get())))
                .exceptionallyCompose(failure -> {
                    LOG.warn(
                            "{} {}: {}",
                            request.method(),
                            request.path(),
                            Failures.cause(failure).toString());
                    return error(
                            503,
                            "UNAVAILABLE",
                            String.valueOf(Failures.cause(failure).getMessage()));
                });
    }

    /** A name is in use again when its team comes, or when an operator pushes there for it. */
    private CompletableFuture<Void> withoutRemovedTeams(HttpRequest request, Rights rights) {
        Set<String> names = rights.topLevels().collect(Collectors.toCollection(HashSet::new));
        Matcher path = PATH.matcher(request.path());
        if (Set.of("POST", "PUT").contains(request.method())
                && request.path().length() <= PATH_MAX
                && path.matches()
                && rights.mayPush(path.group(1))) {
            names.add(path.group(1).split("/", 2)[0]);
        }
        return removed.map(teams -> teams.clear(names)).orElseGet(CompletableFuture::allOf);
    }

    private CompletableFuture<HttpResponse> route(HttpRequest request, Rights rights) {
        boolean reads = request.method().equals("GET");
        if (reads && request.path().matches("/v2/?")) {
            return CompletableFuture.completedFuture(relay(request, Servers.only(distribution.address())));
        }
        if (reads && request.path().equals(CATALOG)) {
            return CompletableFuture.supplyAsync(() -> catalog(request.query(), rights), worker);
        }
        Matcher path = PATH.matcher(request.path());
        if (request.path().length() > PATH_MAX || !path.matches()) {
            return error(404, "UNSUPPORTED", request.path() + " is no path of a registry");
        }
        String repository = path.group(1);
        String kind = path.group(2);
        boolean checksLayer = HeadAsGet.sentMethod(request).equals("HEAD") && kind.equals("blobs");
        Optional<String> refusal = rights.refusal(repository, !reads || kind.equals("blobs/uploads"));
        if (refusal.isPresent()) {
            // An answer to HEAD has no text. After a 404 the client starts the upload, and shows why that is refused.
            return error(checksLayer ? 404 : 403, "DENIED", refusal.get());
        }
        if (request.method().equals("DELETE") && !kind.equals("blobs/uploads")) {
            return kind.equals("manifests")
                    ? CompletableFuture.supplyAsync(() -> objection(repository, path.group(3)), worker)
                            .thenCompose(why -> why.isPresent() ? error(403, "DENIED", why.get()) : push(request))
                    : error(
                            405,
                            "UNSUPPORTED",
                            "images may need this layer; delete their manifests, and let retention free it");
        }
        if (request.method().equals("POST") || request.path().endsWith(UPLOADS)) {
            return request.method().equals("POST") && request.path().endsWith(UPLOADS)
                    ? startUpload(request, rights)
                    : error(405, "UNSUPPORTED", "an upload starts with POST /v2/" + repository + UPLOADS);
        }
        if (!reads && kind.equals("manifests")) {
            LOG.info("{} pushes {} {}", rights.name(), repository, path.group(3));
        }
        // A client that finds a layer does not upload it, and relies on it until its push has ended.
        return !reads || (checksLayer && rights.mayPush(repository))
                ? push(request)
                : CompletableFuture.completedFuture(relay(request, Servers.only(distribution.address())));
    }

    /** Passes on nothing but a mount that it has checked. Without the mount, the client uploads the layer itself. */
    private CompletableFuture<HttpResponse> startUpload(HttpRequest request, Rights rights) {
        String mount = request.query()
                .first("from")
                .filter(from -> from.length() <= PATH_MAX && from.matches(NAME) && rights.mayPull(from))
                .map(from -> new Query(Map.of(
                                "from", List.of(from), "mount", request.query().all("mount")))
                        .written())
                .orElse("");
        return pushes.arrive()
                .thenCompose(open -> pushes.begin()
                        ? distribution
                                .send("POST", request.path() + mount)
                                .whenComplete((answer, failure) -> pushes.end())
                                .thenApply(Forwarding::toClient)
                        : startUpload(request, rights));
    }

    private Optional<String> objection(String repository, String reference) {
        try {
            return Retention.objection(store.read(repository), reference, Needs.ask(cluster));
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    private HttpResponse catalog(Query query, Rights rights) {
        String last = query.first("last").orElse("");
        int count = query.first("n")
                .filter(text -> text.matches("[1-9]\\d{0,8}"))
                .map(Integer::parseInt)
                .orElse(Integer.MAX_VALUE);
        try {
            List<String> names = store.names().stream()
                    .filter(name -> rights.mayPull(name) && name.compareTo(last) > 0)
                    .toList();
            List<String> page = names.stream().limit(count).toList();
            HttpResponse answer = HttpResponse.json(
                    200, Json.object().with("repositories", Json.texts(page)).toString());
            return names.size() <= count
                    ? answer
                    : answer.withHeaders(answer.headers()
                            .with(
                                    "Link",
                                    "</v2/_catalog?n=" + count + "&last=" + page.get(count - 1) + ">; rel=\"next\""));
        } catch (IOException e) {
            throw new CompletionException(e);
        }
    }

    private CompletableFuture<HttpResponse> push(HttpRequest request) {
        return pushes.arrive().thenApply(open -> relay(request, new PushRequest(distribution.address(), pushes)));
    }

    private HttpResponse relay(HttpRequest request, Servers server) {
        return new HttpResponse.Relay(
                Headers.NONE,
                server,
                0,
                distribution.authorized(request.headers()),
                (name, value) -> Optional.of(value));
    }

    private static CompletableFuture<HttpResponse> error(int status, String code, String message) {
        Json error = Json.object().with("code", code).with("message", message);
        HttpResponse answer = HttpResponse.json(
                status, Json.object().with("errors", Json.array(List.of(error))).toString());
        Headers headers = answer.headers().with("Docker-Distribution-Api-Version", "registry/2.0");
        return CompletableFuture.completedFuture(answer.withHeaders(
                status == 401 ? headers.with("WWW-Authenticate", "Basic realm=\"registry\"") : headers));
    }

    /** Counts as a request of a push from its start to its end. */
    private static final class PushRequest implements Servers, Servers.Attempt {
        private final URI server;
        private final Pushes pushes;
        private final AtomicBoolean tried = new AtomicBoolean();
        private final AtomicBoolean ended = new AtomicBoolean();

        PushRequest(URI server, Pushes pushes) {
            this.server = server;
            this.pushes = pushes;
        }

        @Override
        public Optional<Attempt> next() {
            return !tried.getAndSet(true) && pushes.begin() ? Optional.of(this) : Optional.empty();
        }

        @Override
        public URI server() {
            return server;
        }

        @Override
        public void answered(int status) {}

        @Override
        public void failed() {}

        @Override
        public void ended() {
            if (!ended.getAndSet(true)) {
                pushes.end();
            }
        }
    }
}
