package io.slipway.packages.install;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.client.Packages;
import io.slipway.client.ServiceReports;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.UninstallRequest;
import io.slipway.http.HttpTransport;
import io.slipway.json.JsonCodec;
import io.slipway.packages.options.StoredData;
import io.slipway.packages.repository.Catalog;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Removes installed packages: first the app or group. If it registered as a Mesos framework, the framework is removed
 * next, which ends its tasks and frees its resources. Thread-safe.
 */
public final class Removal {
    private final Services services;
    private final Upstream mesos;
    private final String scheduler;
    private final CleanRemoval clean;
    private final Consequences consequences;

    /**
     * @param clean removes services that have to release their resources first
     * @param mesos the master's API, {@code /state} and so on
     * @param scheduler the framework that runs the apps: it is never removed, even if a label contains its name
     */
    public Removal(
            Services services, CleanRemoval clean, Consequences consequences, HttpTransport mesos, String scheduler) {
        this.consequences = consequences;
        this.clean = clean;
        this.scheduler = scheduler;
        this.services = services;
        this.mesos = new Upstream(mesos, "Mesos");
    }

    /** Removes the requested packages, and returns them. Fails with a {@link CosmosException}. */
    public CompletableFuture<List<Installed>> uninstall(Caller caller, UninstallRequest request, Catalog catalog) {
        return services.list(caller).thenCompose(all -> {
            List<Installed> selected = selected(all, request);
            CompletableFuture<?> done = CompletableFuture.completedFuture(null);
            for (Installed installed : selected) {
                done = done.thenCompose(_ -> check(caller, installed, installed.storedData(catalog), request.wipe()));
            }
            for (Installed installed : selected) {
                done = done.thenCompose(_ -> remove(caller, installed, installed.storedData(catalog), request.wipe()));
            }
            return done.thenApply(_ -> selected);
        });
    }

    /** Returns a {@link Packages.RemovalPlan}. Its wipe is that of the package whose id is the path. */
    public CompletableFuture<JsonNode> preview(Caller caller, String path, boolean wipe, Catalog catalog) {
        return services.list(caller).thenCompose(all -> {
            List<Installed> elsewhere = all.stream()
                    .filter(one -> Users.isWithin(one.id(), path)
                            && one.storedData(catalog).elsewhere())
                    .toList();
            CompletableFuture<ServiceReports.Deletions> wiped = elsewhere.stream()
                    .filter(one -> wipe && one.id().equals(path))
                    .findFirst()
                    .map(one -> consequences.ofWipe(caller, one, one.storedData(catalog)))
                    .orElseGet(() -> CompletableFuture.completedFuture(
                            new ServiceReports.Deletions(Optional.of(List.of()), List.of())));
            return consequences
                    .users(caller, path)
                    .thenCombine(
                            wiped,
                            (users, report) -> JsonCodec.PLAIN.tree(new Packages.RemovalPlan(
                                    users,
                                    elsewhere.stream().map(Installed::id).toList(),
                                    report.losses(),
                                    report.keeps())));
        });
    }

    private CompletableFuture<?> check(Caller caller, Installed installed, StoredData data, boolean wipe) {
        CompletableFuture<?> named = services.requireAlone(caller, installed)
                .thenCompose(_ -> consequences.users(caller, installed.id()))
                .thenAccept(users -> {
                    if (!users.isEmpty()) {
                        caller.warnings().accept(installed.id() + " was used by " + String.join(", ", users));
                    }
                });
        return wipe && data.elsewhere() ? named.thenCompose(_ -> consequences.ofWipe(caller, installed, data)) : named;
    }

    private CompletableFuture<Void> remove(Caller caller, Installed installed, StoredData data, boolean wipe) {
        if (wipe && data.elsewhere()) {
            return services.wipeElsewhere(clean, caller, installed, installed.keeper(data));
        }
        return installed.apps().stream()
                .filter(CleanRemoval::isSupported)
                .findFirst()
                .map(app -> services.cleanUp(clean, caller, app, wipe))
                .orElseGet(
                        () -> services.delete(caller, installed, wipe).thenCompose(_ -> tearDown(caller, installed)));
    }

    /**
     * Ignores two errors. Only operators can remove frameworks, since a label could contain the name of any framework
     * (status 403); without its app the framework is removed after its failover timeout anyway. If this has just
     * happened, the master does not know it any more (status 400).
     */
    private static @Nullable Void ignoreForbiddenOrUnknown(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        boolean forbidden =
                cause instanceof CosmosException known && known.error().status() == 403;
        if (forbidden || Upstream.statusOf(failure) == 400) {
            return null;
        }
        throw new CompletionException(cause);
    }

    private static List<Installed> selected(List<Installed> all, UninstallRequest request) {
        List<Installed> ofPackage = all.stream()
                .filter(installed -> installed.packageName().equals(request.packageName()))
                .toList();
        String appId = request.appId();
        if (appId != null) {
            String id = appId.startsWith("/") ? appId : "/" + appId;
            List<Installed> exact = ofPackage.stream()
                    .filter(installed -> installed.id().equals(id))
                    .toList();
            if (exact.isEmpty()) {
                throw new CosmosException(CosmosError.notInstalled(request.packageName(), id));
            }
            return exact;
        }
        if (ofPackage.isEmpty()) {
            throw new CosmosException(CosmosError.notInstalled(request.packageName()));
        }
        if (ofPackage.size() > 1 && !request.all()) {
            throw new CosmosException(CosmosError.ambiguousAppId(
                    request.packageName(), ofPackage.stream().map(Installed::id).toList()));
        }
        return ofPackage;
    }

    private CompletableFuture<Void> tearDown(Caller caller, Installed installed) {
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        for (String name : installed.frameworkNames()) {
            if (!name.equals(scheduler)) {
                done = done.thenCompose(_ -> tearDown(caller, name));
            }
        }
        return done;
    }

    private CompletableFuture<Void> tearDown(Caller caller, String frameworkName) {
        return mesos.get(caller, "/state").thenCompose(state -> {
            List<String> ids = new ArrayList<>();
            for (JsonNode framework : state.path("frameworks")) {
                if (framework.path("active").asBoolean()
                        && framework.path("name").asText().equals(frameworkName)) {
                    ids.add(framework.path("id").asText());
                }
            }
            if (ids.size() > 1) {
                throw new CosmosException(CosmosError.of(
                                "MultipleFrameworkIds",
                                "Found multiple active frameworks named [" + frameworkName + "]: ["
                                        + String.join(", ", ids) + "]; end the right one with the master's /teardown")
                        .with("frameworkName", frameworkName));
            }
            return ids.isEmpty()
                    ? CompletableFuture.completedFuture(null)
                    : mesos.form(
                                    caller,
                                    "/teardown",
                                    "frameworkId=" + URLEncoder.encode(ids.get(0), StandardCharsets.UTF_8))
                            .<Void>thenApply(answer -> null)
                            .exceptionally(Removal::ignoreForbiddenOrUnknown);
        });
    }
}
