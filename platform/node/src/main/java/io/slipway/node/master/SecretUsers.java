package io.slipway.node.master;

import io.slipway.access.secrets.SecretUserFinder;
import io.slipway.client.Secret;
import io.slipway.jobs.Jobs;
import io.slipway.jobs.state.JobEntry;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.catalogue.Label;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.replication.NotLeadingException;
import io.slipway.scheduler.Scheduler;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Finds the apps, pods and jobs that use secrets, on the leader. */
record SecretUsers(Scheduler scheduler, Jobs jobs) implements SecretUserFinder {

    /**
     * The secrets or folders below its id that a service reads while it runs and cannot do without, with commas.
     */
    private static final Label NEEDS = Labels.named("SLIPWAY_NEEDS_SECRETS");

    /** Marks a service that notices new values of the secrets below its id, so it has no instances to restart. */
    private static final Label FOLLOWS = Labels.named("SLIPWAY_FOLLOWS_SECRETS");

    /** Completes on no event loop, because it searches all definitions. */
    @Override
    public CompletableFuture<Map<String, List<Secret.User>>> find(NavigableMap<String, Instant> secrets) {
        return jobs.read().thenApplyAsync(state -> {
            Group root =
                    scheduler.groups().orElseThrow(() -> new NotLeadingException("the scheduler has not taken over"));
            SchedulerSnapshot snapshot = scheduler.snapshot();
            Map<String, List<Secret.User>> users = new HashMap<>();
            BiConsumer<String, Secret.User> add = (path, user) ->
                    users.computeIfAbsent(path, _ -> new ArrayList<>()).add(user);
            root.allRunSpecs().forEach(spec -> uses(spec, snapshot, secrets).forEach(add));
            for (JobEntry entry : state.jobs().values()) {
                entry.job().run().secretSources().stream()
                        .map(SecretUsers::path)
                        .distinct()
                        .forEach(path -> add.accept(
                                path, new Secret.User("job", entry.job().id(), true, 0, 0)));
            }
            return users;
        });
    }

    private static Map<String, Secret.User> uses(
            RunSpec spec, SchedulerSnapshot snapshot, NavigableMap<String, Instant> secrets) {
        String kind = spec instanceof PodDefinition ? "pod" : "app";
        String id = spec.id().toString();
        Map<String, Secret.User> uses = new HashMap<>();
        List<String> needed = Stream.of(NEEDS.in(spec.labels()).split(","))
                .map(name -> path(id) + "/" + name.strip() + "/")
                .toList();
        int restartable = FOLLOWS.isOn(spec.labels()) ? 0 : spec.instances();
        // '0' follows '/'.
        for (String own : secrets.subMap(path(id) + "/", path(id) + "0").keySet()) {
            boolean required = needed.stream().anyMatch((own + "/")::startsWith);
            if (required || spec.labels().containsKey("DCOS_PACKAGE_NAME")) {
                uses.put(own, new Secret.User(kind, id, required, restartable, 0));
            }
        }
        List<Instance> instances = snapshot.instances().getOrDefault(spec.id(), List.of()).stream()
                .filter(instance -> instance.condition().isActive())
                .toList();
        // An earlier version that still runs is started again during a release, and when a deployment is rolled back.
        Stream<RunSpec> running = instances.stream()
                .map(Instance::version)
                .distinct()
                .flatMap(version -> snapshot.specAt(spec.id(), version).stream());
        Stream.concat(Stream.of(spec), running)
                .flatMap(one -> one.secrets().values().stream())
                .map(SecretUsers::path)
                .distinct()
                .forEach(path -> {
                    Instant changed = secrets.get(path);
                    if (changed != null) {
                        uses.put(
                                path,
                                new Secret.User(kind, id, true, spec.instances(), launchedBefore(changed, instances)));
                    }
                });
        return uses;
    }

    private static int launchedBefore(Instant time, List<Instance> instances) {
        return (int) instances.stream()
                .filter(instance ->
                        instance.run() != null && instance.run().stagedAt().isBefore(time))
                .count();
    }

    private static String path(String source) {
        return source.startsWith("/") ? source.substring(1) : source;
    }
}
