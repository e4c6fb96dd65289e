package io.slipway.packages.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.MediaTypes;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Precondition;
import io.slipway.http.Router;
import io.slipway.http.paths.Component;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Shows;
import io.slipway.packages.bundle.BundleApi;
import io.slipway.packages.bundle.BundleCopies;
import io.slipway.packages.bundle.BundleStore;
import io.slipway.packages.install.Caller;
import io.slipway.packages.install.Connections;
import io.slipway.packages.install.Consequences;
import io.slipway.packages.install.Managers;
import io.slipway.packages.install.Removal;
import io.slipway.packages.install.Services;
import io.slipway.packages.repository.Catalog;
import io.slipway.packages.repository.Repositories;
import io.slipway.runtime.metrics.Meter;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The package API: {@code /package/...}, {@code /capabilities}, and the service API. The latter has two paths: {@code
 * /service}, and {@code /cosmos/service} as at the front door of DC/OS. Thread-safe.
 */
public final class CosmosHandler implements HttpHandler {
    /** The paths at the front door. {@code /service/...} is only for calls within this process. */
    public static final Component COMPONENT = Component.of("packages", "/package", "/capabilities", "/cosmos")
            .passes(Route.passed("GET", "/package/locks/{sha256}", Need.OPEN, "lock files"))
            .passes(Route.passed("GET", "/package/files/{sha256}", Need.VIEW, "files of imported bundles")
                    .shows(Shows.NO_DEFINITIONS))
            .passes(Route.passed(
                    "GET", "/package/runtimes", Need.OPEN, "the list of Java runtimes in imported bundles"))
            .passes(Route.passed("PUT", "/package/files/{sha256}", Need.OPERATE, "importing a bundle: its files"))
            .passes(Route.passed("POST", "/package/bundles/copies", Need.NODE, "copies of bundles on other masters"))
            .passes(Route.passed(
                    "PUT", "/package/bundles/copies/{sha256}", Need.NODE, "files of bundles that the leader lacks"))
            .passes(Route.passed("POST", "/package/bundles", Need.OPERATE, "importing a bundle: its manifest"))
            .passes(Route.passed(
                            "GET", "/package/bundles|resource", Need.VIEW, "imported bundles, and files of packages")
                    .shows(Shows.NO_DEFINITIONS))
            .passes(Route.passed("GET", "/capabilities", Need.VIEW, "what the package manager can do")
                    .follower(Follower.HERE)
                    .shows(Shows.NO_DEFINITIONS))
            .passes(Route.passed(
                            "POST",
                            "/package/search|list-versions|describe|render",
                            Need.VIEW,
                            "reading about packages")
                    .shows(Shows.NO_DEFINITIONS))
            .passes(Route.passed("POST", "/package/list", Need.VIEW, "installed packages")
                    .shows(Shows.OWN))
            .passes(Route.passed("POST", "/package/repository/list", Need.VIEW, "the list of repositories")
                    .shows(Shows.NO_DEFINITIONS))
            .passes(Route.passed("POST", "/package/install|uninstall", Need.DEVELOP, "packages: by the id of the app"))
            .passes(Route.passed("POST", "/package/plan", Need.DEVELOP, "trying an installation: by the id of the app"))
            .passes(Route.passed(
                    "POST", "/package/repository/add|delete", Need.OPERATE, "changing the list of repositories"))
            .passes(Route.passed(
                            "POST",
                            "/cosmos/service/describe|plan|removal",
                            Need.VIEW,
                            "reading about a service, its update or its removal")
                    .shows(Shows.OWN))
            .passes(Route.passed("POST", "/cosmos/service/update", Need.DEVELOP, "changing a service: by its id"));

    public static final List<Meter> METERS =
            List.of(Meter.counter("packages.requests", "Calls of the package API.", "path", "status"));

    /** The field of a response that has the version for {@code If-Match}, which is also its {@code ETag}. */
    static final String VERSION = "serviceVersion";

    private static final Logger LOG = LoggerFactory.getLogger(CosmosHandler.class);
    private static final Rpc CAPABILITIES = new Rpc("", List.of(MediaTypes.CAPABILITIES));
    private static final List<String> OFFERED =
            List.of("PACKAGE_MANAGEMENT", "SUPPORT_CLUSTER_REPORT", "METRONOME", "LOGGING", "LOGGING_V2");

    private final Router router = new Router();
    private final Metrics metrics;

    @FunctionalInterface
    private interface Call {
        CompletableFuture<JsonNode> answer(HttpRequest http, ObjectNode body, String mediaType);
    }

    /**
     * How other servers are read.
     *
     * @param worker runs rendering and validation
     * @param readers reads responses that may take long
     * @param timeout the time limit for a forwarded resource
     * @param corePlugin the download URL of the dcos CLI's own commands, with {@code %s} for the operating system
     */
    public record Reading(Executor worker, Executor readers, Duration timeout, String corePlugin, Clock clock) {}

    /**
     * Imported bundles.
     *
     * @param threads run the calls, which read and write files
     */
    public record Bundles(BundleStore store, BundleCopies copies, Executor threads) {}

    public CosmosHandler(
            Repositories repositories,
            Services services,
            Connections connections,
            Consequences consequences,
            Removal removal,
            Managers managers,
            Reading reading,
            Bundles bundles,
            Metrics metrics) {
        this.metrics = metrics;
        Executor worker = reading.worker;
        CorePlugin core = new CorePlugin(reading.corePlugin, reading.timeout, reading.readers, reading.clock);
        PackageApi packages = new PackageApi(repositories, services, connections, removal, managers, core, worker);
        rpc("/package/search", Rpc.ofPackage("search", 1), packages::search);
        rpc("/package/list-versions", Rpc.ofPackage("list-versions", 1), packages::listVersions);
        rpc("/package/describe", Rpc.ofPackage("describe", 3, 2), packages::describe);
        rpc("/package/render", Rpc.ofPackage("render", 1), packages::render);
        rpc("/package/install", Rpc.ofPackage("install", 2, 1), packages::install);
        rpc("/package/plan", Rpc.ofPackage("plan", 1), packages::plan);
        rpc("/package/uninstall", Rpc.ofPackage("uninstall", 1), packages::uninstall);
        rpc("/package/list", Rpc.ofPackage("list", 1), packages::list);
        RepositoryApi repository = new RepositoryApi(repositories);
        rpc("/package/repository/list", Rpc.ofPackage("repository.list", 1), repository::list);
        rpc("/package/repository/add", Rpc.ofPackage("repository.add", 1), repository::add);
        rpc("/package/repository/delete", Rpc.ofPackage("repository.delete", 1), repository::delete);
        ServiceApi service = new ServiceApi(repositories, services, connections, consequences, worker);
        for (String prefix : List.of("/service", "/cosmos/service")) {
            rpc(prefix + "/describe", Rpc.ofService("describe"), service::describe);
            rpc(prefix + "/update", Rpc.ofService("update"), service::update);
        }
        rpc("/cosmos/service/plan", Rpc.ofService("plan"), service::dryRun);
        rpc("/cosmos/service/removal", Rpc.ofService("removal"), packages::previewRemoval);
        router.on(
                "GET",
                "/package/locks/{sha256}",
                (http, parameters) -> guarded(
                        "/package/locks",
                        () -> repositories.catalog().thenApply(catalog -> lock(catalog, parameters.get("sha256")))));
        ResourceProxy proxy = new ResourceProxy(repositories, bundles.store, core, worker, reading.timeout);
        router.on(
                "GET",
                "/package/resource",
                (http, parameters) -> guarded("/package/resource", () -> proxy.get(url(http))));
        addBundles(repositories, bundles);
        router.on("GET", "/capabilities", (http, parameters) -> guarded("/capabilities", () -> capabilities(http)));
        COMPONENT.requirePermissions("", router);
    }

    private void addBundles(Repositories repositories, Bundles bundles) {
        BundleApi api = new BundleApi(bundles.store, bundles.copies);
        blocking(bundles, "GET", "/package/files/{sha256}", (http, sha256) -> api.part(http, sha256));
        blocking(bundles, "PUT", "/package/files/{sha256}", (http, sha256) -> api.receive(http, sha256));
        blocking(bundles, "POST", "/package/bundles", (http, none) -> api.check(http));
        blocking(bundles, "POST", "/package/bundles/copies", (http, none) -> api.report(http));
        blocking(bundles, "PUT", "/package/bundles/copies/{sha256}", api::receiveCopy);
        blocking(bundles, "GET", "/package/bundles", (http, none) -> api.list(repositories.known()));
        blocking(bundles, "GET", "/package/runtimes", (http, none) -> api.runtimes(repositories.known()));
    }

    private void blocking(
            Bundles bundles, String method, String path, BiFunction<HttpRequest, String, HttpResponse> call) {
        router.on(
                method,
                path,
                (http, parameters) -> guarded(
                        path.replace("/{sha256}", ""),
                        () -> CompletableFuture.supplyAsync(
                                () -> call.apply(http, path.contains("{sha256}") ? parameters.get("sha256") : ""),
                                bundles.threads)));
    }

    @Override
    public CompletionStage<? extends HttpResponse> handle(HttpRequest request) {
        return router.handle(request);
    }

    private void rpc(String path, Rpc rpc, Call call) {
        router.on(
                "POST",
                path,
                (http, parameters) -> guarded(path, () -> {
                    String mediaType = rpc.accepted(http);
                    List<String> warnings = new CopyOnWriteArrayList<>();
                    return call.answer(
                                    http.with(Caller.class, Caller.of(http, warnings::add)), rpc.body(http), mediaType)
                            .thenApply(json -> {
                                HttpResponse.Full answer =
                                        Rpc.answer(mediaType, json).withWarnings(warnings);
                                return json.has(VERSION)
                                        ? Precondition.tagged(
                                                answer, json.path(VERSION).asText())
                                        : answer;
                            });
                }));
    }

    @FunctionalInterface
    private interface Work {
        CompletableFuture<HttpResponse> start();
    }

    private CompletionStage<HttpResponse> guarded(String path, Work work) {
        CompletableFuture<HttpResponse> answer;
        try {
            answer = work.start();
        } catch (RuntimeException e) {
            answer = CompletableFuture.failedFuture(e);
        }
        return answer.exceptionally(Rpc::failure).whenComplete((response, failure) -> {
            if (response != null) {
                metrics.count("packages.requests", "path", path, "status", String.valueOf(response.status()));
                LOG.debug("{} {}", path, response.status());
            }
        });
    }

    /** Returns the lock file with this SHA-256, for artefact URLs with {@code lock=}. An extension of Cosmos' API. */
    private static HttpResponse lock(Catalog catalog, String sha256) {
        byte[] lock = catalog.locks().get(sha256);
        if (lock == null) {
            throw new CosmosException(CosmosError.of(
                            "LockNotFound",
                            "No package of the repositories has a lock file with SHA-256 [" + sha256
                                    + "]; if the package was updated, update what was installed from it too")
                    .withStatus(404)
                    .with("sha256", sha256));
        }
        return new HttpResponse.Full(200, Headers.of("Content-Type", "text/plain; charset=utf-8"), lock);
    }

    private static String url(HttpRequest http) {
        return http.query()
                .first("url")
                .orElseThrow(() -> new CosmosException(
                        CosmosError.of("not_present", "Item param 'url' not present but required")));
    }

    private static CompletableFuture<HttpResponse> capabilities(HttpRequest http) {
        String mediaType = CAPABILITIES.accepted(http);
        ArrayNode names = JsonNodeFactory.instance.arrayNode();
        OFFERED.forEach(name -> names.addObject().put("name", name));
        return CompletableFuture.completedFuture(
                Rpc.answer(mediaType, JsonNodeFactory.instance.objectNode().set("capabilities", names)));
    }
}
