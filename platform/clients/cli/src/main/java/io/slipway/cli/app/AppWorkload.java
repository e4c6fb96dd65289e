package io.slipway.cli.app;

import io.slipway.client.App;
import io.slipway.client.Change;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Task;
import io.slipway.client.TaskFailure;
import io.slipway.client.json.Json;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** An app. */
record AppWorkload(SlipwayClient client, App app) implements Deployed {
    @Override
    public String id() {
        return app.id();
    }

    @Override
    public String noun() {
        return "app";
    }

    @Override
    public List<Task> tasks() {
        return app.tasks().stream()
                .sorted(Comparator.comparingInt(Task::instanceIndex))
                .toList();
    }

    @Override
    public Json json() {
        return app.json();
    }

    @Override
    public Json definition() {
        return client.apps().version(id(), app.version());
    }

    @Override
    public Optional<App> asApp() {
        return Optional.of(app);
    }

    @Override
    public int instances() {
        return app.instances();
    }

    @Override
    public Stream<Integer> earlierInstances() {
        return client.apps().versions(id()).stream()
                .map(version -> new App(client.apps().version(id(), version)).instances());
    }

    @Override
    public List<TaskFailure> failures() {
        return Stream.concat(
                        app.lastFailure().stream(), app.tasks().stream().flatMap(task -> task.lastFailures().stream()))
                .toList();
    }

    @Override
    public List<String> report(Instant now, int width) {
        return new AppReport(client, now, width).lines(app);
    }

    @Override
    public Change scale(int instances, boolean force) {
        return client.apps().scale(id(), instances, force);
    }

    @Override
    public Change update(Json fields, boolean force) {
        return client.apps().update(id(), fields, force);
    }

    @Override
    public Change remove(boolean force, boolean wipe) {
        return client.apps().remove(id(), force, wipe);
    }
}
