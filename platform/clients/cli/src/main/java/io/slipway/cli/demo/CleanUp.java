package io.slipway.cli.demo;

import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.InstalledPackage;
import io.slipway.client.Packages;
import io.slipway.client.SlipwayClient;
import io.slipway.deploy.watch.InstalledApps;
import io.slipway.deploy.watch.Poller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Removes what a demo created, and nothing else. It lists everything and asks first. */
final class CleanUp {
    private static final String PACKAGE = "DCOS_PACKAGE_NAME";
    private static final String GROUP = "SLIPWAY_PACKAGE_GROUP";

    private final Context context;
    private final SlipwayClient client;
    private final DemoLabel label;
    private final List<String> packages;
    private final Duration limit;

    /**
     * @param packages the packages of the demo, in installation order
     * @param limit maximum time for the tasks to stop
     */
    CleanUp(Context context, SlipwayClient client, DemoLabel label, List<String> packages, Duration limit) {
        this.context = context;
        this.client = client;
        this.label = label;
        this.packages = List.copyOf(packages);
        this.limit = limit;
    }

    /** The apps with the demo's label; those that depend on others come first. */
    List<DemoResource> resources(Function<App, DemoResource.Contents> contents) {
        Map<String, List<App>> byId = new LinkedHashMap<>();
        for (App app : client.apps().withLabels(DemoLabel.LABEL + "==" + label.value())) {
            byId.computeIfAbsent(app.labels().getOrDefault(GROUP, app.id()), id -> new ArrayList<>())
                    .add(app);
        }
        return byId.entrySet().stream()
                .map(entry -> new DemoResource(
                        entry.getKey(),
                        entry.getValue().get(0).labels().getOrDefault(PACKAGE, ""),
                        entry.getValue(),
                        contents.apply(entry.getValue().get(0))))
                .sorted(Comparator.comparingInt(resource -> -packages.indexOf(resource.name())))
                .sorted(Comparator.comparing(resource -> !resource.name().isEmpty()))
                .toList();
    }

    /** Names the packages that a demo uses, but has not installed. */
    void listRemaining() {
        List<String> ids = client.apps().withLabels(DemoLabel.LABEL + "==" + label.value()).stream()
                .map(app -> app.labels().getOrDefault(GROUP, app.id()))
                .toList();
        List<String> stay = client.packages().list().stream()
                .filter(one -> packages.contains(one.name()) && !ids.contains(one.appId()))
                .map(InstalledPackage::appId)
                .toList();
        if (!stay.isEmpty()) {
            context.terminal()
                    .note("These packages stay with all their data, because the demo did not install them: "
                            + String.join(", ", stay));
        }
    }

    /**
     * Lists what will be removed, and returns if the user agrees.
     *
     * @param more further things that will be removed, for the list
     */
    void confirm(List<DemoResource> resources, List<String> more, Consent consent) {
        context.terminal().note("This removes what the demo created:");
        resources.forEach(resource -> context.terminal().note("  " + resource.describe()));
        more.forEach(line -> context.terminal().note("  " + line));
        consent.require(context, () -> "Remove everything?", "nothing was removed");
    }

    /** Deletes the apps and their data, and returns when their tasks have stopped: agents free the disks only then. */
    void remove(List<DemoResource> resources) {
        List<String> ids = new ArrayList<>();
        for (DemoResource resource : resources) {
            List<String> labelled = resource.apps().stream().map(App::id).toList();
            if (!resource.name().isEmpty() && labelled.containsAll(InstalledApps.of(client, resource.id()))) {
                // The pipeline's data goes with the services that the demo has installed, and stays in others.
                boolean wipe = !resource.name().equals("timeseries");
                client.packages().uninstall(new Packages.Removal(resource.name(), resource.id(), false, wipe));
            } else {
                labelled.forEach(this::remove);
            }
            ids.addAll(labelled);
        }
        if (!ids.isEmpty()) {
            context.terminal()
                    .note("removed including data: "
                            + String.join(
                                    ", ",
                                    resources.stream().map(DemoResource::id).toList()));
            awaitEnd(ids);
        }
    }

    /** A single app, or one in a group to which others were added. */
    private void remove(String app) {
        try {
            client.apps().remove(app, true, true);
        } catch (ClientException e) {
            if (e.status() != 404) {
                throw e;
            }
        }
    }

    private void awaitEnd(List<String> ids) {
        new Poller(context)
                .until(
                        String.join(", ", ids) + " to stop",
                        limit,
                        () -> {
                            List<String> left = ids.stream()
                                    .filter(id -> client.apps().find(id).isPresent())
                                    .toList();
                            boolean over = left.isEmpty()
                                    && client.deployments().list().stream()
                                            .flatMap(deployment -> deployment.affectedApps().stream())
                                            .noneMatch(ids::contains);
                            return over
                                    ? Poller.Status.done("")
                                    : Poller.Status.pending(
                                            "stopping " + String.join(", ", left.isEmpty() ? ids : left));
                        },
                        () -> "'slipway app tasks' shows what is still running.");
    }
}
