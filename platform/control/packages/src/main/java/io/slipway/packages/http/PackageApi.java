package io.slipway.packages.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.DescribeRequest;
import io.slipway.cosmosapi.InstallRequest;
import io.slipway.cosmosapi.ListRequest;
import io.slipway.cosmosapi.ListVersionsRequest;
import io.slipway.cosmosapi.MediaTypes;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.cosmosapi.SearchRequest;
import io.slipway.cosmosapi.ServiceDescribeRequest;
import io.slipway.cosmosapi.UninstallRequest;
import io.slipway.http.HttpRequest;
import io.slipway.packages.install.Caller;
import io.slipway.packages.install.Connections;
import io.slipway.packages.install.Installed;
import io.slipway.packages.install.Managers;
import io.slipway.packages.install.Removal;
import io.slipway.packages.install.Services;
import io.slipway.packages.options.DcosOptions;
import io.slipway.packages.options.Merging;
import io.slipway.packages.options.OptionRules;
import io.slipway.packages.options.OptionsSchema;
import io.slipway.packages.render.FetchPins;
import io.slipway.packages.render.Rendering;
import io.slipway.packages.repository.Catalog;
import io.slipway.packages.repository.Repositories;
import io.slipway.packages.repository.StoredPackage;
import io.slipway.packages.template.TemplatePackage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The calls below {@code /package}. Rendering and validation run on the executor. Thread-safe. */
final class PackageApi {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final Catalog NO_PACKAGES = Catalog.of(List.of());
    private static final long UPDATES_WAIT_SECONDS = 10;
    private static final List<String> DESCRIBED_V2 = List.of(
            "packagingVersion",
            "name",
            "version",
            "maintainer",
            "description",
            "tags",
            "selected",
            "scm",
            "website",
            "framework",
            "preInstallNotes",
            "postInstallNotes",
            "postUninstallNotes",
            "licenses",
            "minDcosReleaseVersion",
            "marathon",
            "resource",
            "config",
            "command");

    private final Repositories repositories;
    private final Services services;
    private final Connections connections;
    private final Removal removal;
    private final Managers managers;
    private final CorePlugin core;
    private final Executor worker;

    PackageApi(
            Repositories repositories,
            Services services,
            Connections connections,
            Removal removal,
            Managers managers,
            CorePlugin core,
            Executor worker) {
        this.core = core;
        this.managers = managers;
        this.repositories = repositories;
        this.services = services;
        this.connections = connections;
        this.removal = removal;
        this.worker = worker;
    }

    CompletableFuture<JsonNode> search(HttpRequest http, ObjectNode body, String type) {
        SearchRequest request = SearchRequest.from(body);
        ResourceUrls urls = ResourceUrls.of(http);
        return repositories.catalog().thenApply(catalog -> {
            ArrayNode packages = JSON.arrayNode();
            catalog.search(request.query()).forEach(versions -> packages.add(found(versions, urls)));
            return JSON.objectNode().set("packages", packages);
        });
    }

    private static ObjectNode found(List<Catalog.Entry> versions, ResourceUrls urls) {
        StoredPackage current = versions.get(0).stored();
        ObjectNode json = JSON.objectNode().put("name", current.name()).put("currentVersion", current.version());
        json.set("versions", versions(versions));
        json.put("description", current.description()).put("framework", current.framework());
        current.tags().forEach(json.putArray("tags")::add);
        if (!current.selected().isMissingNode()) {
            json.put("selected", current.selected().asBoolean(false));
        }
        if (current.images() instanceof ObjectNode images) {
            json.set("images", urls.images(images));
        }
        return json;
    }

    private static ObjectNode versions(List<Catalog.Entry> versions) {
        ObjectNode json = JSON.objectNode();
        versions.forEach(entry ->
                json.put(entry.stored().version(), String.valueOf(entry.stored().releaseVersion())));
        return json;
    }

    CompletableFuture<JsonNode> listVersions(HttpRequest http, ObjectNode body, String type) {
        ListVersionsRequest request = ListVersionsRequest.from(body);
        return repositories.catalog().thenApply(catalog -> {
            catalog.get(request.packageName(), null);
            return JSON.objectNode().set("results", versions(catalog.versions(request.packageName())));
        });
    }

    CompletableFuture<JsonNode> describe(HttpRequest http, ObjectNode body, String type) {
        DescribeRequest request = DescribeRequest.from(body);
        ResourceUrls urls = ResourceUrls.of(http);
        return repositories
                .catalog()
                .thenCompose(catalog -> found(catalog, request))
                .thenApplyAsync(connections.sites()::described, worker)
                .thenApply(definition -> {
                    ObjectNode whole = urls.rewritten(definition.json());
                    return type.equals(MediaTypes.ofPackage("describe-response", 2))
                            ? describedV2(definition, whole)
                            : JSON.objectNode().set("package", whole);
                });
    }

    private CompletableFuture<PackageDefinition> found(Catalog catalog, DescribeRequest request) {
        String name = request.packageName();
        return name.equals(CorePlugin.NAME) && catalog.versions(name).isEmpty()
                ? core.definition()
                : CompletableFuture.completedFuture(
                        catalog.get(name, request.packageVersion()).definition());
    }

    private static ObjectNode describedV2(PackageDefinition definition, ObjectNode whole) {
        if (definition.packagingMajor() >= 4) {
            throw new CosmosException(CosmosError.of(
                    "ConversionFromPackageToV2DescribeResponse",
                    "Package [" + definition.name() + "] has packaging version " + definition.packagingVersion()
                            + " and cannot be shown as ["
                            + MediaTypes.ofPackage("describe-response", 2) + "]; ask for version 3"));
        }
        return whole.retain(DESCRIBED_V2);
    }

    /** With {@code provide}, it also creates the secrets that an installation would. */
    CompletableFuture<JsonNode> render(HttpRequest http, ObjectNode body, String type) {
        InstallRequest request = InstallRequest.from(body);
        return requested(request)
                .thenComposeAsync(
                        requested -> connected(
                                        requested.order(request, Caller.of(http)), Caller.of(http, warning -> {}))
                                .thenApplyAsync(requested::render, worker),
                        worker)
                .thenCompose(rendered -> http.query().flag("provide", false)
                        ? connections
                                .prepareLogin(Caller.of(http), rendered, false, false)
                                .thenApply(_ -> rendered)
                        : CompletableFuture.completedFuture(rendered))
                .thenApply(rendered -> JSON.objectNode().set("marathonJson", rendered));
    }

    CompletableFuture<JsonNode> install(HttpRequest http, ObjectNode body, String type) {
        InstallRequest request = InstallRequest.from(body);
        if (request.managerId() != null) {
            return managers.call(http, request.managerId());
        }
        boolean first = type.equals(MediaTypes.ofPackage("install-response", 1));
        ResourceUrls urls = ResourceUrls.of(http);
        return requested(request)
                .thenComposeAsync(
                        requested -> {
                            PackageDefinition definition = requested.entry.definition();
                            Optional<String> manager = definition.manager();
                            if (manager.isPresent()) {
                                return managers.callPackage(http, manager.get());
                            }
                            if (!Rendering.hasApp(definition) && !first) {
                                return CompletableFuture.completedFuture(
                                        installed(definition, null, definition.postInstallNotes(), urls));
                            }
                            return connections
                                    .hasTls()
                                    .thenCompose(tls -> create(Caller.of(http), requested, request, false)
                                            .thenApply(made -> first
                                                    ? installedV1(definition, made.id)
                                                    : installed(
                                                            definition,
                                                            made.id,
                                                            Rendering.notes(made.order, urls.origin(tls)),
                                                            urls)));
                        },
                        worker)
                .thenApply(answer -> answer);
    }

    /** Runs the checks of {@link #install}, and changes nothing. An extension of Cosmos' API. */
    CompletableFuture<JsonNode> plan(HttpRequest http, ObjectNode body, String type) {
        InstallRequest request = InstallRequest.from(body);
        return requested(request)
                .thenComposeAsync(requested -> create(Caller.of(http), requested, request, true), worker)
                .thenApply(made -> JSON.objectNode().put("appId", made.id).set("marathonJson", made.rendered));
    }

    private record Created(String id, ObjectNode rendered, Rendering.Order order) {}

    private CompletableFuture<Created> create(
            Caller caller, Requested requested, InstallRequest request, boolean dryRun) {
        Rendering.Order order = requested.order(request, caller);
        return create(caller, requested, order, dryRun)
                .exceptionallyCompose(failure -> namedByItsId(order)
                        .filter(any -> Services.isInvalid(failure))
                        .map(named -> create(caller, requested, named, dryRun))
                        .orElseGet(() -> CompletableFuture.failedFuture(failure)));
    }

    /** For a second installation, whose default name belongs to the first. Empty if the user has chosen a name. */
    private static Optional<Rendering.Order> namedByItsId(Rendering.Order order) {
        String id = order.appId();
        ObjectNode options =
                Objects.requireNonNullElseGet(order.options(), JSON::objectNode).deepCopy();
        boolean hasName = order.definition()
                .config()
                .filter(config ->
                        config.at("/properties/service/properties/name").isObject())
                .isPresent();
        if (id == null || !hasName || !options.at("/service/name").isMissingNode()) {
            return Optional.empty();
        }
        options.withObjectProperty("service").put("name", id.replaceFirst("^/", ""));
        return Optional.of(order.with(options));
    }

    private CompletableFuture<Created> create(
            Caller caller, Requested requested, Rendering.Order given, boolean dryRun) {
        return connected(given, caller)
                .thenComposeAsync(
                        order -> {
                            ObjectNode rendered = requested.render(order);
                            return connections
                                    .prepareLogin(caller, rendered, false, dryRun)
                                    .thenCompose(done -> services.install(caller, rendered, dryRun))
                                    .thenApply(id -> new Created(id, rendered, order));
                        },
                        worker);
    }

    /** Adds the options that close the service, and those that lead to the packages which this one uses. */
    private CompletableFuture<Rendering.Order> connected(Rendering.Order given, Caller caller) {
        return connections
                .sites()
                .locate(caller, given, MissingNode.getInstance())
                .thenCompose(order -> connections
                        .connect(
                                caller,
                                Rendering.id(Rendering.render(order)),
                                order.definition(),
                                Objects.requireNonNullElseGet(order.options(), JSON::objectNode))
                        .thenApply(order::with));
    }

    private static ObjectNode installedV1(PackageDefinition definition, String id) {
        return JSON.objectNode()
                .put("packageName", definition.name())
                .put("packageVersion", definition.version())
                .put("appId", id);
    }

    private static ObjectNode installed(
            PackageDefinition definition, @Nullable String id, Optional<String> notes, ResourceUrls urls) {
        ObjectNode json =
                JSON.objectNode().put("packageName", definition.name()).put("packageVersion", definition.version());
        if (id != null) {
            json.put("appId", id);
        }
        notes.ifPresent(text -> json.put("postInstallNotes", text));
        JsonNode cli = urls.rewritten(definition.json()).path("resource").path("cli");
        if (cli.isObject()) {
            json.set("cli", cli);
        }
        return json;
    }

    CompletableFuture<JsonNode> list(HttpRequest http, ObjectNode body, String type) {
        ListRequest request = ListRequest.from(body);
        String appId = request.appId();
        String id = appId == null || appId.startsWith("/") ? appId : "/" + appId;
        ResourceUrls urls = ResourceUrls.of(http);
        // An extension of Cosmos. Without it, the list does not wait for repositories.
        CompletableFuture<Catalog> offered = body.path("includeUpdates").asBoolean()
                ? repositories.catalog().completeOnTimeout(NO_PACKAGES, UPDATES_WAIT_SECONDS, TimeUnit.SECONDS)
                : CompletableFuture.completedFuture(NO_PACKAGES);
        return services.list(Caller.of(http))
                .thenCombineAsync(
                        offered,
                        (all, catalog) -> {
                            ArrayNode packages = JSON.arrayNode();
                            all.stream()
                                    .filter(one -> request.packageName() == null
                                            || request.packageName().equals(one.packageName()))
                                    .filter(one -> id == null || id.equals(one.id()))
                                    .forEach(one -> packages.add(listed(one, catalog, urls)));
                            return JSON.objectNode().set("packages", packages);
                        },
                        worker);
    }

    private static ObjectNode listed(Installed installed, Catalog catalog, ResourceUrls urls) {
        ObjectNode json = JSON.objectNode().put("appId", installed.id());
        installed.update(catalog).ifPresent(version -> json.put("updateVersion", version));
        ObjectNode information = json.putObject("packageInformation");
        ObjectNode definition = installed.definition();
        JsonNode resource = definition.path("resource");
        definition.remove(
                List.of("marathon", "config", "resource", "command", "releaseVersion", TemplatePackage.FIELD));
        information.set("packageDefinition", definition);
        if (resource instanceof ObjectNode object) {
            information.set("resourceDefinition", urls.resource(object));
        }
        return json;
    }

    /** What a removal would do. An extension of Cosmos' API. */
    CompletableFuture<JsonNode> previewRemoval(HttpRequest http, ObjectNode body, String type) {
        String path = "/" + ServiceDescribeRequest.from(body).appId().replaceFirst("^/", "");
        boolean wipe = body.path("wipe").asBoolean();
        return repositories.catalog().thenCompose(catalog -> removal.preview(Caller.of(http), path, wipe, catalog));
    }

    CompletableFuture<JsonNode> uninstall(HttpRequest http, ObjectNode body, String type) {
        UninstallRequest request = UninstallRequest.from(body);
        if (request.managerId() != null) {
            return managers.call(http, request.managerId());
        }
        CompletableFuture<Catalog> known = repositories.catalog();
        return known.thenCompose(catalog -> removal.uninstall(Caller.of(http), request, catalog))
                .thenCombine(known, (removed, catalog) -> {
                    ArrayNode results = JSON.arrayNode();
                    removed.forEach(one -> {
                        ObjectNode result = results.addObject()
                                .put("packageName", one.packageName())
                                .put("appId", one.id());
                        if (!one.packageVersion().isEmpty()) {
                            result.put("packageVersion", one.packageVersion());
                        }
                        one.definition(catalog)
                                .flatMap(PackageDefinition::postUninstallNotes)
                                .ifPresent(notes -> result.put("postUninstallNotes", notes));
                    });
                    return JSON.objectNode().set("results", results);
                });
    }

    /**
     * A package to install.
     *
     * @param addresses the SHA-256 of the files in imported bundles, by their original URL
     */
    private record Requested(Catalog catalog, Catalog.Entry entry, Map<String, String> addresses) {
        Rendering.Order order(InstallRequest request, Caller caller) {
            ObjectNode given = DcosOptions.translate(
                    entry.definition(), catalog.releases(entry.stored().name()), request.options());
            ObjectNode resolved = OptionsSchema.resolve(entry.definition(), given);
            entry.definition()
                    .config()
                    .ifPresent(config -> OptionRules.warnings(config, Merging.defaults(config), resolved, given)
                            .forEach(caller.warnings()));
            return new Rendering.Order(entry.definition(), entry.source().uri(), given, request.appId());
        }

        ObjectNode render(Rendering.Order order) {
            return FetchPins.add(Rendering.render(order), addresses);
        }
    }

    private CompletableFuture<Requested> requested(InstallRequest request) {
        return repositories
                .catalog()
                .thenApply(catalog -> new Requested(
                        catalog, catalog.get(request.packageName(), request.packageVersion()), catalog.addresses()));
    }
}
