package io.slipway.deploy.watch;

import io.slipway.client.ClientException;
import io.slipway.client.Packages;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.Caller;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Waits for the end of removed packages: the scheduler no longer lists them, but keeps their ids until their tasks have
 * stopped.
 */
public record PackageRemoval(Caller caller, SlipwayClient client, Duration limit) {

    /** Waits until the tasks of the app or group {@code id} have stopped. */
    public void await(String id) {
        AtomicBoolean wasGone = new AtomicBoolean();
        new Poller(caller)
                .until(
                        id + " to stop",
                        limit,
                        () -> ended(id, wasGone)
                                ? Poller.Status.done("")
                                : Poller.Status.pending("waiting for the tasks of " + id + " to stop"),
                        () -> "'slipway app tasks' shows what is still running.");
    }

    /** A service that first has to release its resources keeps its app for a while. */
    private boolean ended(String id, AtomicBoolean wasGone) {
        boolean gone = InstalledApps.of(client, id).isEmpty();
        if (wasGone.getAndSet(gone) && !gone) {
            throw new DeployException(id + " is back: its removal was cancelled, or it was installed again.");
        }
        return gone
                && client.deployments().list().stream()
                        .flatMap(deployment -> deployment.affectedApps().stream())
                        .noneMatch(app -> app.equals(id) || app.startsWith(id + "/"));
    }

    /** Installs a package. If its id belongs to a package that is being removed, waits for that first. */
    public Json install(Packages.Installation order) {
        try {
            return client.packages().install(order);
        } catch (ClientException e) {
            String id = e.body().at("data", "appId").text("");
            boolean taken = id.isEmpty() || !InstalledApps.of(client, id).isEmpty();
            if (taken || !e.type().equals("PackageAlreadyInstalled")) {
                throw e;
            }
            await(id);
            return client.packages().install(order);
        }
    }
}
