package io.slipway.cli.app;

import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Task;
import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the names of a task's ports in the app version that the task runs. Used by one thread. */
final class PortNames {
    /** The scheduler's default name. */
    private static final String UNNAMED = "default";

    private final SlipwayClient client;
    private final Map<String, App> apps = new HashMap<>();
    private final Map<String, List<String>> earlier = new HashMap<>();

    /** @param apps the apps of the tasks */
    PortNames(SlipwayClient client, List<App> apps) {
        this.client = client;
        apps.forEach(app -> this.apps.put(app.id(), app));
    }

    /** In the order of the task's ports; empty for ports without a name. */
    List<String> of(Task task) {
        App app = apps.get(task.appId());
        if (app == null || app.isPod() || task.ports().isEmpty()) {
            return List.of();
        }
        List<String> names = !isOutdated(task)
                ? names(app.json())
                : earlier.computeIfAbsent(task.appId() + " " + task.version(), key -> names(version(task)));
        return names.size() == task.ports().size() ? names : List.of();
    }

    /** Whether the definition has changed since the task was started, other than by scaling. */
    boolean isOutdated(Task task) {
        App app = apps.get(task.appId());
        return app != null
                && !task.version().isEmpty()
                && task.version()
                                .compareTo(app.json()
                                        .at("versionInfo", "lastConfigChangeAt")
                                        .text(""))
                        < 0;
    }

    /** The ports with their names: {@code broker 31000, health 31002}. */
    String describe(Task task) {
        List<String> names = of(task);
        List<String> ports = new ArrayList<>();
        for (int i = 0; i < task.ports().size(); i++) {
            String name = names.isEmpty() || names.get(i).equals(UNNAMED) ? "" : names.get(i);
            ports.add((name.isEmpty() ? "" : name + " ") + task.ports().get(i));
        }
        return String.join(", ", ports);
    }

    /** The task as in the scheduler's API, with {@code portNames} next to {@code ports}. */
    Json json(Task task) {
        List<String> names = of(task);
        return names.isEmpty() ? task.json() : task.json().with("portNames", Json.texts(names));
    }

    private Json version(Task task) {
        try {
            return client.apps().version(task.appId(), task.version());
        } catch (ClientException e) {
            return Json.MISSING; // the scheduler keeps a limited number of versions
        }
    }

    private static List<String> names(Json app) {
        List<Json> mappings = app.at("container", "portMappings").items();
        return (mappings.isEmpty() ? app.get("portDefinitions").items() : mappings)
                .stream().map(port -> port.get("name").text("")).toList();
    }
}
