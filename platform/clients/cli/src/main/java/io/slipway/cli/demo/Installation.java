package io.slipway.cli.demo;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.cli.packages.JavaCheck;
import io.slipway.client.App;
import io.slipway.client.InstalledPackage;
import io.slipway.client.Packages;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.InstalledApps;
import io.slipway.deploy.watch.Obstacles;
import io.slipway.deploy.watch.Poller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Installs the packages of a demo in parallel, if they are missing, and waits until all are ready. */
final class Installation {
    private final Context context;
    private final SlipwayClient client;
    private final DemoLabel label;
    private final Duration limit;
    private final Map<String, List<String>> apps = new LinkedHashMap<>();
    private final List<Runnable> creations = new ArrayList<>();

    /**
     * @param label for the installed apps
     * @param limit maximum time until all packages are ready
     */
    Installation(Context context, SlipwayClient client, DemoLabel label, Duration limit) {
        this.context = context;
        this.client = client;
        this.label = label;
        this.limit = limit;
    }

    /**
     * Plans to install a package, unless it is already installed with the id that these options give it. An
     * installation with another id belongs to someone else and is ignored.
     */
    Installation with(String name, Json options) {
        return with(name, options, () -> {});
    }

    /** @param first runs before the package is installed, after those that were planned earlier */
    Installation with(String name, Json options, Runnable first) {
        Packages.Installation order = Packages.Installation.of(name, options);
        Json definition = client.packages().render(order);
        String given = definition.get("id").text("");
        String id = given.startsWith("/") ? given : "/" + given;
        Optional<String> there = client.packages().list().stream()
                .filter(one -> one.appId().equals(id))
                .map(InstalledPackage::name)
                .findFirst();
        if (there.isPresent() && there.get().equals(name)) {
            return using(name, id);
        }
        if (there.isPresent() || !InstalledApps.of(client, id).isEmpty()) {
            throw new CommandException("there is already an app " + id + " that does not belong to the package " + name
                    + ", and the demo needs this name. 'slipway app show " + id + "' shows the app.");
        }
        requireJava(name, List.of(definition));
        creations.add(first);
        // Rendered again, it has the passwords of the packages that were created before it.
        creations.add(() -> create(name, id, label.on(client.packages().prepare(order))));
        return this;
    }

    private void requireJava(String name, List<Json> definitions) {
        new JavaCheck(client).problem(name, definitions).ifPresent(problem -> {
            throw new CommandException(problem);
        });
    }

    private void create(String name, String id, Json labelled) {
        new ConflictRetry(context, limit).run(id, () -> {
            if (labelled.get("apps").isArray() || labelled.get("groups").isArray()) {
                client.groups().create(labelled);
            } else {
                client.apps().create(labelled);
            }
        });
        context.terminal().note(name + ": installed as " + id);
        apps.put(name, InstalledApps.of(client, id));
    }

    /** Uses an existing installation. */
    Installation using(String name, String id) {
        context.terminal().note(name + ": already installed as " + id);
        List<String> ids = InstalledApps.of(client, id);
        requireJava(name, pending(ids).stream().map(App::json).toList());
        apps.put(name, ids);
        return this;
    }

    /**
     * Installs what was planned, and waits until all packages are ready.
     *
     * @return the ids of the apps, by package
     */
    Map<String, List<String>> await() {
        creations.forEach(Runnable::run);
        new Poller(context).until("the packages to start", limit, this::poll, this::obstacles);
        context.terminal().note(String.join(", ", apps.keySet()) + ": ready");
        return apps;
    }

    private Poller.Status poll() {
        ServiceProgress progress =
                new ServiceProgress(client, context.terminal().live());
        List<String> lines = new ArrayList<>();
        boolean done = true;
        for (Map.Entry<String, List<String>> service : apps.entrySet()) {
            List<App> pending = pending(service.getValue());
            lines.add(service.getKey() + ": " + progress.of(pending));
            done &= pending.isEmpty();
        }
        return new Poller.Status(done, String.join("\n", lines));
    }

    private List<App> pending(List<String> ids) {
        return ids.stream()
                .map(id -> client.apps()
                        .find(id)
                        .orElseThrow(() -> new CommandException(id + " was removed before it was ready.")))
                .filter(app -> !serves(app))
                .toList();
    }

    /** Unlike {@link App#ready} it ignores deployments, which may belong to someone else. */
    private static boolean serves(App app) {
        int enough = app.hasHealthChecks() ? app.healthy() : app.running();
        return enough >= app.instances();
    }

    private String obstacles() {
        Obstacles report = new Obstacles(client, context.clock().now());
        List<String> lines = new ArrayList<>();
        apps.values()
                .forEach(ids -> ids.forEach(id -> {
                    Optional<App> app = client.apps().find(id).filter(found -> !serves(found));
                    if (app.isPresent()) {
                        lines.add(id + ": " + Obstacles.summary(app.get()));
                        report.ofApp(id).forEach(line -> lines.add("  " + line));
                    }
                }));
        return String.join("\n", lines);
    }
}
