package io.slipway.cli.demo;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Confirmation;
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
                .sorted(Comparator.comparing(resource -> -packages.indexOf(resource.name())))
                .sorted(Comparator.comparing(resource -> !resource.name().isEmpty()))
                .toList();
    }

    /** Lists packages without a label that a demo of an earlier version may have created. */
    void listRemaining() {
        List<String> ids = client.apps().withLabels(DemoLabel.LABEL + "==" + label.value()).stream()
                .map(app -> app.labels().getOrDefault(GROUP, app.id()))
                .toList();
        List<InstalledPackage> stays = client.packages().list().stream()
                .filter(one -> packages.contains(one.name()) && !ids.contains(one.appId()))
                .sorted(Comparator.comparing(one -> -packages.indexOf(one.name())))
                .toList();
        if (stays.isEmpty()) {
            return;
        }
        context.terminal()
                .note("These packages are kept, because they do not have the label of a demo. If 'slipway demo' of"
                        + " an earlier version created them, you can delete them with their data:");
        stays.forEach(one -> context.terminal()
                .note("  slipway package uninstall " + one.name() + " --app-id " + one.appId() + " --wipe"));
        context.terminal().note("Data that the demo stored in them is kept, too.");
    }

    /**
     * Lists what will be removed and asks for confirmation. Without a terminal, data of others in the demo's services
     * is only removed if {@code yes} is set.
     *
     * @param more further things that will be removed, for the list
     * @return whether the user has agreed; if nobody was asked, only the demo's own data may be deleted
     * @throws CommandException if the user declines
     */
    boolean confirm(List<DemoResource> resources, List<String> more, boolean yes) {
        context.terminal().note("This removes what the demo created:");
        resources.forEach(resource -> context.terminal().note("  " + resource.describe()));
        more.forEach(line -> context.terminal().note("  " + line));
        if (yes) {
            return true;
        }
        boolean otherData = resources.stream()
                .anyMatch(resource -> resource.contents().mayHaveOtherData() && !resource.isStarting());
        Confirmation.Answer answer = new Confirmation(context).ask("Remove everything?");
        if (answer == Confirmation.Answer.NO) {
            throw CommandException.usage("nothing was removed.");
        }
        if (answer == Confirmation.Answer.NOBODY_THERE && otherData) {
            throw CommandException.usage(
                    "nothing was removed, because there may be data that the demo did not create. Use --yes to remove"
                            + " that, too.");
        }
        return answer == Confirmation.Answer.YES;
    }

    /**
     * Deletes the apps and their data, and returns when their tasks have stopped: the agents free the disks only then.
     *
     * @param agreed the result of {@link #confirm}
     */
    void remove(List<DemoResource> resources, boolean agreed) {
        List<String> wiped = new ArrayList<>();
        List<String> ids = new ArrayList<>();
        for (DemoResource resource : resources) {
            boolean wipe = agreed || !resource.contents().mayHaveOtherData();
            List<String> labelled = resource.apps().stream().map(App::id).toList();
            if (!resource.name().isEmpty() && labelled.containsAll(InstalledApps.of(client, resource.id()))) {
                client.packages().uninstall(new Packages.Removal(resource.name(), resource.id(), false, wipe));
            } else {
                labelled.forEach(app -> remove(app, wipe));
            }
            ids.addAll(labelled);
            if (wipe) {
                wiped.add(resource.id());
            } else {
                context.terminal()
                        .note("removed " + resource.id() + ", which was still starting; its disk is kept, because"
                                + " its contents are unknown");
            }
        }
        if (!wiped.isEmpty()) {
            context.terminal().note("removed including data: " + String.join(", ", wiped));
        }
        if (!ids.isEmpty()) {
            awaitEnd(ids);
        }
    }

    /** A single app, or one in a group to which others were added. */
    private void remove(String app, boolean wipe) {
        try {
            client.apps().remove(app, true, wipe);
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
