package io.slipway.packages.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.cosmosapi.ServiceDescribeRequest;
import io.slipway.cosmosapi.ServiceUpdateRequest;
import io.slipway.http.HttpRequest;
import io.slipway.http.Precondition;
import io.slipway.json.Json;
import io.slipway.packages.install.AppChanges;
import io.slipway.packages.install.Caller;
import io.slipway.packages.install.Connections;
import io.slipway.packages.install.Consequences;
import io.slipway.packages.install.Installed;
import io.slipway.packages.install.Logins;
import io.slipway.packages.install.Services;
import io.slipway.packages.options.DcosOptions;
import io.slipway.packages.options.FixedOptions;
import io.slipway.packages.options.KeptDefaults;
import io.slipway.packages.options.MergedOptions;
import io.slipway.packages.options.Merging;
import io.slipway.packages.options.OptionRules;
import io.slipway.packages.options.OptionsSchema;
import io.slipway.packages.options.RemovedOptions;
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
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The calls below {@code /service}. Open-source Cosmos refuses every change of the version. Here, a service can be
 * updated to a version that the packages declare as a valid upgrade or downgrade. An update that names the installed
 * version gets the repository's present definition of it, which a new release of Slipway may have changed; one without
 * a version keeps the installed definition. Thread-safe.
 */
final class ServiceApi {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final Repositories repositories;
    private final Services services;
    private final Connections connections;
    private final Consequences consequences;
    private final Executor worker;

    /** An update writes what it has merged with the options that it has read, so no other may come between. */
    private final Set<String> updating = ConcurrentHashMap.newKeySet();

    ServiceApi(
            Repositories repositories,
            Services services,
            Connections connections,
            Consequences consequences,
            Executor worker) {
        this.consequences = consequences;
        this.repositories = repositories;
        this.services = services;
        this.connections = connections;
        this.worker = worker;
    }

    CompletableFuture<JsonNode> describe(HttpRequest http, ObjectNode body, String type) {
        ServiceDescribeRequest request = ServiceDescribeRequest.from(body);
        ResourceUrls urls = ResourceUrls.of(http);
        return services.get(Caller.of(http), request.appId())
                .thenCombineAsync(
                        repositories.catalog(), (installed, catalog) -> described(installed, catalog, urls), worker);
    }

    private static JsonNode described(Installed installed, Catalog catalog, ResourceUrls urls) {
        PackageDefinition current = current(installed, catalog);
        ObjectNode json = JSON.objectNode();
        json.set("package", urls.rewritten(current.json()));
        json.put(CosmosHandler.VERSION, installed.version());
        upgrades(current, catalog).forEach(json.putArray("upgradesTo")::add);
        downgrades(current, catalog).forEach(json.putArray("downgradesTo")::add);
        installed.options().ifPresent(options -> {
            json.set("resolvedOptions", withDefaults(current, options));
            json.set("userProvidedOptions", options);
        });
        return json;
    }

    private static ObjectNode withDefaults(PackageDefinition definition, ObjectNode options) {
        return definition
                .config()
                .map(config -> Merging.deep(Merging.defaults(config), options))
                .orElse(options);
    }

    private static List<String> upgrades(PackageDefinition current, Catalog catalog) {
        return catalog.versions(current.name()).stream()
                .map(Catalog.Entry::stored)
                .filter(other -> !other.version().equals(current.version()))
                .filter(other -> matches(other.upgradesFrom(), current.version()))
                .map(StoredPackage::version)
                .toList();
    }

    /** The existing versions that the package lists as downgrades; {@code *} allows all. */
    private static List<String> downgrades(PackageDefinition current, Catalog catalog) {
        return catalog.versions(current.name()).stream()
                .map(entry -> entry.stored().version())
                .filter(version -> !version.equals(current.version()) && matches(current.downgradesTo(), version))
                .toList();
    }

    CompletableFuture<JsonNode> update(HttpRequest http, ObjectNode body, String type) {
        String id = "/" + ServiceUpdateRequest.from(body).appId().replaceFirst("^/", "");
        if (!updating.add(id)) {
            throw new CosmosException(CosmosError.of(
                            "UpdateInProgress", "Service [" + id + "] is being updated by another request; try again")
                    .withStatus(409));
        }
        return CompletableFuture.completedFuture(Mode.UPDATE)
                .thenCompose(mode -> run(http, body, mode))
                .whenComplete((answer, failure) -> updating.remove(id));
    }

    /** Answers as {@link #update} would, and changes nothing. An extension of Cosmos' API. */
    CompletableFuture<JsonNode> dryRun(HttpRequest http, ObjectNode body, String type) {
        return run(http, body, body.path("optionsOnly").asBoolean() ? Mode.CHECK_OPTIONS : Mode.CHECK);
    }

    private enum Mode {
        UPDATE,
        CHECK,
        /** For a caller that will first create what the apps need, such as secrets. */
        CHECK_OPTIONS
    }

    private CompletableFuture<JsonNode> run(HttpRequest http, ObjectNode body, Mode mode) {
        ServiceUpdateRequest request = ServiceUpdateRequest.from(body);
        boolean reset = body.path("resetInstances").asBoolean();
        Caller caller = Caller.of(http);
        boolean refuses = mode == Mode.UPDATE && !body.path("deleteData").booleanValue();
        CompletableFuture<Catalog> known = repositories.catalog();
        return services.get(caller, request.appId())
                .thenCompose(
                        installed -> services.requireAlone(caller, installed).thenApply(_ -> installed))
                .thenCombine(known, (installed, catalog) -> {
                    Precondition.of(http).check("the package at " + installed.id(), Optional.of(installed.version()));
                    return plan(installed, catalog, request);
                })
                .thenComposeAsync(plan -> connected(caller, plan), worker)
                .thenComposeAsync(
                        plan -> deletions(caller, plan, known.join(), refuses)
                                .thenComposeAsync(
                                        deletes -> located(caller, plan)
                                                .thenComposeAsync(
                                                        order -> execute(
                                                                caller,
                                                                plan.with(Objects.requireNonNull(order.options())),
                                                                order,
                                                                mode,
                                                                reset,
                                                                ResourceUrls.of(http),
                                                                deletes),
                                                        worker),
                                        worker),
                        worker);
    }

    /** What the update deletes. If it {@code refuses}, it fails unless that is nothing. */
    private CompletableFuture<List<String>> deletions(Caller caller, Plan plan, Catalog catalog, boolean refuses) {
        ObjectNode before = withDefaults(plan.current, plan.installed.options().orElseGet(JSON::objectNode));
        ObjectNode after = withDefaults(plan.target, plan.options);
        return consequences
                .ofUpdate(caller, plan.installed, plan.installed.storedData(catalog), before, after)
                .thenApply(deletes -> {
                    if (refuses && !deletes.isEmpty()) {
                        throw new CosmosException(CosmosError.of(
                                        "DeletesData",
                                        "This update deletes " + String.join("; ", deletes)
                                                + ". Nothing was changed; to accept the loss, send deleteData: true")
                                .withStatus(409)
                                .with("deletes", Json.texts(deletes)));
                    }
                    return deletes;
                });
    }

    private record Plan(
            Installed installed,
            PackageDefinition current,
            PackageDefinition target,
            String sourceUri,
            ObjectNode options,
            boolean replace,
            Map<String, String> addresses,
            @Nullable ObjectNode sent) {
        Plan with(ObjectNode others) {
            return new Plan(installed, current, target, sourceUri, others, replace, addresses, sent);
        }
    }

    private CompletableFuture<Rendering.Order> located(Caller caller, Plan plan) {
        return connections
                .sites()
                .locate(
                        caller,
                        new Rendering.Order(plan.target, plan.sourceUri, plan.options, appId(plan)),
                        plan.installed.options().orElseGet(JSON::objectNode));
    }

    private CompletableFuture<Plan> connected(Caller caller, Plan plan) {
        // Options of a wrong type are refused before others are added to them.
        ObjectNode _ = OptionsSchema.resolve(plan.target, plan.options);
        return connections
                .reconnect(
                        caller,
                        plan.installed,
                        plan.target,
                        Objects.requireNonNullElseGet(plan.sent, JSON::objectNode),
                        plan.options)
                .thenApply(plan::with);
    }

    private static Plan plan(Installed installed, Catalog catalog, ServiceUpdateRequest request) {
        PackageDefinition current = current(installed, catalog);
        ObjectNode sent = DcosOptions.translate(current, catalog.releases(current.name()), request.options());
        ObjectNode options = options(installed, request.replace(), sent);
        String version = request.packageVersion();
        boolean same = current.version().equals(version);
        if (version == null || (same && catalog.find(current.name(), version).isEmpty())) {
            refuseSuperseded(current, catalog);
            return new Plan(
                    installed,
                    current,
                    current,
                    installed.sourceUri(),
                    options,
                    request.replace(),
                    catalog.addresses(),
                    sent);
        }
        Catalog.Entry target = catalog.get(current.name(), version);
        if (TemplatePackage.of(current).isPresent()
                != TemplatePackage.of(target.definition()).isPresent()) {
            throw new CosmosException(CosmosError.of(
                    "BadVersionUpdate",
                    "Version [" + version + "] of [" + current.name() + "] in the repository ["
                            + target.source().name()
                            + "] is another package with the same name; install it beside this one"));
        }
        TemplatePackage.of(target.definition()).ifPresent(compose -> compose.dropUnknown(options, current));
        if (!same
                && !matches(target.stored().upgradesFrom(), current.version())
                && !matches(current.downgradesTo(), version)) {
            throw new CosmosException(CosmosError.of(
                            "BadVersionUpdate",
                            "Package [" + current.name() + "] cannot be updated from version [" + current.version()
                                    + "] to [" + version + "]. Versions that can follow: "
                                    + upgrades(current, catalog) + ", and back to: " + downgrades(current, catalog))
                    .with("currentVersion", current.version())
                    .with("updateVersion", version));
        }
        ObjectNode kept = target.definition()
                .config()
                .map(schema -> MergedOptions.carryOver(
                        current.config().orElseGet(JSON::objectNode),
                        schema,
                        RemovedOptions.drop(schema, options, sent),
                        sent))
                .orElse(options);
        return new Plan(
                installed,
                current,
                target.definition(),
                target.source().uri(),
                KeptDefaults.add(current, target.definition(), kept),
                request.replace(),
                catalog.addresses(),
                sent);
    }

    /** An update restarts the tasks, which cannot fetch their programs without the locks of their release. */
    private static void refuseSuperseded(PackageDefinition current, Catalog catalog) {
        catalog.find(current.name(), null)
                .map(newest -> newest.stored().version())
                .filter(newest -> !newest.equals(current.version()) && !catalog.hasLocksOf(current))
                .ifPresent(newest -> {
                    throw new CosmosException(CosmosError.of(
                            "BadVersionUpdate",
                            "No repository has " + current.name() + " " + current.version() + " any more, so its"
                                    + " tasks could not restart. Update it together with the options: add"
                                    + " --package-version " + newest));
                });
    }

    private static ObjectNode options(Installed installed, boolean replace, @Nullable ObjectNode sent) {
        ObjectNode given = sent == null ? JSON.objectNode() : sent;
        if (replace) {
            return given;
        }
        return installed
                .options()
                .map(stored -> Merging.deep(stored, given))
                .orElseThrow(() -> new CosmosException(CosmosError.of(
                        "OptionsNotStored",
                        "Service [" + installed.id() + "] has no record of its options; specify all"
                                + " options and replace=true")));
    }

    private CompletableFuture<JsonNode> execute(
            Caller caller,
            Plan plan,
            Rendering.Order order,
            Mode mode,
            boolean reset,
            ResourceUrls urls,
            List<String> deletes) {
        ObjectNode resolved = OptionsSchema.resolve(plan.target, plan.options);
        plan.installed
                .options()
                .ifPresent(options -> plan.target.config().ifPresent(config -> {
                    ObjectNode before = withDefaults(plan.current, options);
                    FixedOptions.check(config, before, resolved);
                    OptionRules.warnings(config, plan.replace ? Merging.defaults(config) : before, resolved, plan.sent)
                            .forEach(caller.warnings());
                    plan.current
                            .config()
                            .ifPresent(earlier -> KeptDefaults.warnings(earlier, config, plan.options)
                                    .forEach(caller.warnings()));
                }));
        ObjectNode rendered = FetchPins.add(Rendering.render(order), plan.addresses);
        ObjectNode stored = plan.installed.options().orElseGet(JSON::objectNode);
        AppChanges apps = new AppChanges(plan.installed, renderedBefore(plan, order.appId()), rendered);
        apps.keepInstallation();
        if (!reset) {
            apps.keepInstances(!AppChanges.ofOptions(stored, plan.options).isEmpty());
        }
        ObjectNode json = JSON.objectNode();
        json.set("package", urls.rewritten(plan.target.json()));
        json.set("resolvedOptions", resolved);
        AppChanges.ofOptions(withDefaults(plan.current, stored), resolved)
                .forEach(json.putArray("changedOptions")::add);
        ArrayNode changes = json.putArray("changes");
        if (!plan.current.version().equals(plan.target.version())) {
            changes.add("version " + plan.current.version() + " -> " + plan.target.version());
        }
        apps.inWords().forEach(changes::add);
        json.set("deletes", Json.texts(deletes));
        boolean dryRun = mode != Mode.UPDATE;
        if (mode == Mode.CHECK_OPTIONS) {
            return CompletableFuture.completedFuture(json.set("marathonJson", rendered));
        }
        boolean wasOpen = plan.installed.apps().stream().noneMatch(Logins::isRequired);
        return connections
                .prepareLogin(caller, rendered, wasOpen, dryRun)
                .thenCompose(done -> services.update(caller, plan.installed, rendered, dryRun))
                .thenApply(id -> dryRun ? json.set("marathonJson", rendered) : json.put("marathonDeploymentId", id));
    }

    private static ObjectNode renderedBefore(Plan plan, @Nullable String appId) {
        ObjectNode before = plan.installed.options().orElseGet(JSON::objectNode);
        return Rendering.render(new Rendering.Order(plan.current, plan.sourceUri, before, appId));
    }

    /**
     * The id to render with. A service that was installed with its own id keeps it. For others this is null: the
     * template sets the id, which must not change.
     */
    private static @Nullable String appId(Plan plan) {
        String rendered = renderedBefore(plan, null).path("id").asText();
        String absolute = rendered.startsWith("/") ? rendered : "/" + rendered;
        return absolute.equals(plan.installed.id()) ? null : plan.installed.id();
    }

    private static PackageDefinition current(Installed installed, Catalog catalog) {
        return installed
                .definition(catalog)
                .orElseThrow(() -> new CosmosException(CosmosError.of(
                        "ServiceDescribeError",
                        "The labels of service [" + installed.id()
                                + "] do not tell its package, and no repository has [" + installed.packageName()
                                + "] in version [" + installed.packageVersion() + "]")));
    }

    private static boolean matches(List<String> versions, String version) {
        return versions.contains(version) || versions.contains("*");
    }
}
