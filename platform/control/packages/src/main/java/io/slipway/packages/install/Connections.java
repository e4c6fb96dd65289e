package io.slipway.packages.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.http.HttpTransport;
import io.slipway.packages.options.Dependency;
import io.slipway.packages.options.Safeguards;
import io.slipway.packages.render.Rendering;
import io.slipway.runtime.codes.Warning;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads from the scheduler what {@link Neighbours} decides by, only for packages that need it. Thread-safe. */
public final class Connections {
    private static final String LOOPBACK = "(localhost|127(\\.[0-9]+){3}):[0-9]+";

    private final Upstream marathon;
    private final CompletableFuture<Upstream> cluster;
    private final Services services;
    private final Logins logins;
    private final Predicate<String> isTeam;
    private final Sites sites;

    /**
     * @param cluster the API of the leader, once it answers
     * @param isTeam whether a top-level name is that of a team
     */
    public Connections(
            Services services,
            HttpTransport marathon,
            CompletableFuture<HttpTransport> cluster,
            Logins logins,
            Predicate<String> isTeam,
            Sites sites) {
        this.sites = sites;
        this.cluster = cluster.thenApply(leader -> new Upstream(leader, "Master"));
        this.marathon = new Upstream(marathon, "Marathon");
        this.services = services;
        this.logins = logins;
        this.isTeam = isTeam;
    }

    /** The options of a new installation; see {@link Safeguards} and {@link Neighbours#connect}. */
    public CompletableFuture<ObjectNode> connect(
            Caller caller, String id, PackageDefinition definition, ObjectNode sent) {
        ObjectNode given = logins.accounts().addTo(sent, MissingNode.getInstance(), caller, id, definition);
        List<Dependency> needed = dependencies(definition);
        CompletableFuture<ObjectNode> closed = definition
                .config()
                .map(Safeguards::new)
                .filter(safeguards -> !safeguards.isEmpty())
                .map(safeguards -> features()
                        .thenCompose(features -> EngineFeatures.addTo(features, safeguards.features(), cluster))
                        .thenApply(features -> safeguards.forNew(given, features)))
                .orElseGet(() -> CompletableFuture.completedFuture(given));
        return needed.isEmpty()
                ? closed
                : around(caller, id, named(needed, given))
                        .thenCombine(closed, (around, options) -> around.connect(needed, options));
    }

    /** What Compose templates find in the cluster. */
    public Sites sites() {
        return sites;
    }

    public CompletableFuture<Boolean> hasTls() {
        return features().thenApply(features -> features.path("tls").asBoolean());
    }

    /** Those that the cluster names, and whether only this machine can reach it. */
    private CompletableFuture<ObjectNode> features() {
        Caller node = new Caller("");
        return cluster.thenCompose(leader -> leader.get(node, "/system/v1/about")
                .thenCombine(
                        leader.get(node, "/v2/leader"),
                        (about, where) -> about.withObjectProperty("features")
                                .put("loopback", where.path("leader").asText().matches(LOOPBACK))));
    }

    /** The options after an update; see {@link Neighbours#reconnect}. */
    public CompletableFuture<ObjectNode> reconnect(
            Caller caller, Installed installed, PackageDefinition target, JsonNode sent, ObjectNode asked) {
        List<Dependency> needed = dependencies(target);
        ObjectNode before = installed.options().orElseGet(JsonNodeFactory.instance::objectNode);
        ObjectNode kept = target.config()
                .map(schema -> new Safeguards(schema).keep(asked, before))
                .orElse(asked);
        ObjectNode merged = logins.accounts().addTo(kept, before, caller, installed.id(), target);
        return needed.isEmpty()
                ? CompletableFuture.completedFuture(merged)
                : around(caller, installed.id(), Stream.concat(named(needed, before), named(needed, merged)))
                        .thenApply(around -> around.reconnect(needed, before, sent, merged));
    }

    /**
     * Creates the password of a rendered app or group, and checks its other secrets and that its clients have it.
     *
     * @param wasOpen whether it is installed without a login
     */
    public CompletableFuture<Void> prepareLogin(Caller caller, ObjectNode rendered, boolean wasOpen, boolean dryRun) {
        CompletableFuture<Void> provided = requireSecrets(caller, rendered)
                .thenCompose(
                        done -> dryRun ? CompletableFuture.completedFuture(null) : logins.provide(caller, rendered));
        return Logins.isRequired(rendered)
                ? provided.thenCompose(done -> around(caller, Rendering.id(rendered), Stream.empty()))
                        .thenAccept(around -> around.checkClients(rendered, wasOpen))
                : provided;
    }

    /** Another package that is still starting may create a secret below its id, as Jenkins does for its agents. */
    private CompletableFuture<Void> requireSecrets(Caller caller, ObjectNode rendered) {
        List<String> missing = logins.missing(caller, rendered);
        if (missing.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        String id = Rendering.id(rendered);
        return services.list(caller).thenAccept(installed -> {
            List<String> starting = installed.stream()
                    .filter(other -> !other.id().equals(id))
                    .filter(other -> other.apps().stream()
                            .anyMatch(app -> !app.path("deployments").isEmpty()))
                    .map(other -> other.id().substring(1) + "/")
                    .toList();
            for (String path : missing) {
                if (starting.stream().noneMatch(path::startsWith)) {
                    throw new CosmosException(CosmosError.of(
                            "SecretMissing", Warning.secretMissing(id, path).message()));
                }
            }
        });
    }

    private static List<Dependency> dependencies(PackageDefinition definition) {
        return definition.config().map(Dependency::in).orElse(List.of());
    }

    private static Stream<String> named(List<Dependency> needed, JsonNode options) {
        return needed.stream().flatMap(one -> Stream.of(one.defaultApp(), one.app(options)));
    }

    /** @param named ids that are looked up one by one, because they may be hidden or no packages */
    private CompletableFuture<Neighbours> around(Caller caller, String id, Stream<String> named) {
        Set<String> apps = ConcurrentHashMap.newKeySet();
        CompletableFuture<?>[] lookups = named.distinct()
                .filter(app -> app.matches("(/[a-z0-9][a-z0-9.-]*)+"))
                .map(app -> marathon.get(caller, "/v2/apps" + app)
                        .thenAccept(found -> apps.add(app))
                        .exceptionallyCompose(failure -> Upstream.statusOf(failure) / 100 == 4
                                ? CompletableFuture.completedFuture(null)
                                : CompletableFuture.failedFuture(failure)))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(lookups)
                .thenCompose(done -> services.list(caller))
                .thenApply(installed -> {
                    installed.forEach(one -> apps.add(one.id()));
                    return new Neighbours(id, installed, apps, isTeam, caller.warnings());
                });
    }
}
