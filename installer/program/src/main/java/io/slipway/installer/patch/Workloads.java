package io.slipway.installer.patch;

import io.slipway.client.App;
import io.slipway.client.Pod;
import io.slipway.client.PodInstance;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Task;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The apps and pods of a cluster at one moment, and what the absence of a host means for them.
 *
 * @param withData the ids of those that named volumes or host paths keep on their nodes
 */
record Workloads(List<App> apps, List<Task> tasks, List<Pod> pods, Set<String> withData) {
    private static final String PLANS = "SLIPWAY_SERVICE_PLANS";

    Workloads(List<App> apps, List<Task> tasks, List<Pod> pods) {
        this(apps, tasks, pods, Set.of());
    }

    static Workloads of(SlipwayClient client) {
        return new Workloads(
                client.apps().list(), client.apps().tasks(), client.pods().list(), withData(client));
    }

    private static Set<String> withData(SlipwayClient client) {
        return client.volumes().list("/", false).volumes().stream()
                .filter(one -> !one.kind().equals("engine"))
                .flatMap(one -> one.users().stream())
                .collect(Collectors.toSet());
    }

    /** The apps on a host that are asked before their nodes stop. */
    List<String> services(String host) {
        return apps(host)
                .filter(app -> hasVolumes(app) || app.labels().containsKey(PLANS))
                .map(App::id)
                .toList();
    }

    /** Those of them with a healthy node there. One that was broken before is not waited for afterwards. */
    List<String> healthyServices(String host) {
        return services(host).stream()
                .filter(id -> tasks(host)
                        .anyMatch(task -> task.appId().equals(id)
                                && task.running()
                                && task.healthy().orElse(true)))
                .toList();
    }

    /** The tasks on a host that cannot leave their volumes. */
    List<String> tiedTasks(String host) {
        return taskIds(host, this::isTied);
    }

    /** The instances of pods on a host that cannot leave their volumes, each with the id of its pod. */
    Map<String, String> tiedPodInstances(String host) {
        return new Workloads(apps, tasks, podsWithVolumes().toList()).podInstances(host);
    }

    /**
     * Those of the {@code cramped} apps and pods that can do without their one instance on a host until it is back.
     *
     * @param only whether no other host could run them, so that all their instances there can stop
     */
    Workloads ableToSpare(String host, Set<String> cramped, boolean only) {
        Predicate<List<String>> spares =
                hosts -> only ? hosts.contains(host) : Collections.frequency(hosts, host) == 1 && hosts.size() > 1;
        return new Workloads(
                apps.stream()
                        .filter(app -> cramped.contains(app.id())
                                && app.json().get("disruptionPercent").number(1) > 0)
                        .filter(app -> spares.test(tasks.stream()
                                .filter(task -> task.appId().equals(app.id())
                                        && (task.host().equals(host)
                                                || (task.running()
                                                        && task.healthy().orElse(true))))
                                .map(Task::host)
                                .toList()))
                        .toList(),
                tasks,
                pods.stream()
                        .filter(pod -> cramped.contains(pod.id())
                                && pod.definition()
                                                .at("scheduling", "disruptionPercent")
                                                .number(1)
                                        > 0)
                        .filter(pod -> spares.test(pod.instanceList().stream()
                                .map(PodInstance::host)
                                .filter(one -> !one.isEmpty())
                                .toList()))
                        .toList());
    }

    /** The instances of pods on a host, each with the id of its pod. */
    Map<String, String> podInstances(String host) {
        Map<String, String> tied = new TreeMap<>();
        pods.forEach(pod -> pod.instanceList().stream()
                .filter(one -> one.host().equals(host))
                .forEach(one -> tied.put(one.id(), pod.id())));
        return tied;
    }

    /** The tasks on a host, but for those of apps on every node, which a drain stops last. */
    List<String> ordinaryTasks(String host) {
        return taskIds(host, app -> !app.json().get("coverage").isObject());
    }

    /** The apps and pods that only run on this host, and stop before a replacement runs. */
    List<String> interrupted(String host) {
        Stream<String> tied = podsWithVolumes()
                .filter(pod -> pod.instanceList().stream()
                        .map(PodInstance::host)
                        .filter(one -> !one.isEmpty())
                        .collect(Collectors.toSet())
                        .equals(Set.of(host)))
                .map(Pod::id);
        Stream<String> alone = apps(host)
                .filter(app -> isTied(app)
                        || (app.json()
                                                .at("upgradeStrategy", "minimumHealthCapacity")
                                                .decimal(1)
                                        == 0
                                && app.json()
                                                        .at("upgradeStrategy", "maximumOverCapacity")
                                                        .decimal(1)
                                                * app.wanted()
                                        < 1))
                .map(App::id)
                .filter(id -> tasks.stream()
                        .noneMatch(
                                task -> task.appId().equals(id) && !task.host().equals(host)));
        return Stream.concat(alone, tied).toList();
    }

    /** For each app and pod on a host, how many instances serve in the whole cluster. */
    Map<String, Integer> serving(String host) {
        Map<String, Integer> counts = new TreeMap<>();
        apps(host).forEach(app -> counts.put(app.id(), healthy(app)));
        pods.stream()
                .filter(pod ->
                        pod.instanceList().stream().anyMatch(one -> one.host().equals(host)))
                .forEach(pod -> counts.put(pod.id(), pod.running()));
        return counts;
    }

    /** An app or pod that has fewer serving instances than before, unless it was scaled in or removed. */
    Optional<String> missing(Map<String, Integer> before) {
        return Stream.concat(
                        apps.stream().map(app -> lack(before, app.id(), healthy(app), app.wanted())),
                        pods.stream().map(pod -> lack(before, pod.id(), pod.running(), pod.wanted())))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<String> lack(Map<String, Integer> before, String id, int serving, int wanted) {
        int expected = Math.min(wanted, before.getOrDefault(id, 0));
        return serving >= expected
                ? Optional.empty()
                : Optional.of(id + " has " + serving + " of " + expected + " healthy instances");
    }

    private List<String> taskIds(String host, Predicate<App> chosen) {
        Set<String> ids = apps(host).filter(chosen).map(App::id).collect(Collectors.toSet());
        return tasks(host)
                .filter(task -> ids.contains(task.appId()))
                .map(Task::id)
                .toList();
    }

    private Stream<Task> tasks(String host) {
        return tasks.stream().filter(task -> task.host().equals(host));
    }

    private Stream<App> apps(String host) {
        Set<String> ids = tasks(host).map(Task::appId).collect(Collectors.toSet());
        return apps.stream().filter(app -> ids.contains(app.id()));
    }

    private Stream<Pod> podsWithVolumes() {
        return pods.stream()
                .filter(pod -> withData.contains(pod.id())
                        || pod.definition().get("volumes").items().stream()
                                .anyMatch(volume -> volume.get("persistent").isObject()));
    }

    private static int healthy(App app) {
        return app.hasHealthChecks() ? app.healthy() : app.running();
    }

    private static boolean hasVolumes(App app) {
        return app.json().at("container", "volumes").items().stream()
                .anyMatch(volume -> volume.get("persistent").isObject());
    }

    private boolean isTied(App app) {
        return hasVolumes(app) || withData.contains(app.id());
    }
}
