package io.slipway.universe.edge.route;

import io.slipway.client.Balancers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One version of an app, as {@code /net/v1/endpoints} has it.
 *
 * @param configuredAt tells it from other versions
 * @param httpPorts the indexes of the ports that have a health check over HTTP
 * @param responseTime after which a request without a response counts as failed
 */
public record App(
        String id,
        String configuredAt,
        Map<String, String> labels,
        List<Integer> servicePorts,
        List<Integer> httpPorts,
        Duration responseTime,
        List<Task> tasks) {
    /** Stands before the last known state of a task whose agent the masters have lost. */
    static final String UNREACHABLE = "UNREACHABLE_";

    /**
     * A task.
     *
     * @param ports on its host; -1 for one that only its container has
     * @param address its address on the container network; empty without one
     * @param containerPorts its ports at that address; empty if all have a host port
     */
    public record Task(
            String id,
            String host,
            List<Integer> ports,
            String state,
            int weight,
            String address,
            List<Integer> containerPorts) {
        /** Creates a task that is not on the container network. */
        public Task(String id, String host, List<Integer> ports, String state, int weight) {
            this(id, host, ports, state, weight, "", List.of());
        }
    }

    /** Reads the versions of an app, the current one last. */
    public static List<App> versions(Balancers.App app) {
        return (app.versions().isEmpty() ? List.of(app) : app.versions())
                .stream().map(App::of).toList();
    }

    private static App of(Balancers.App app) {
        Map<String, String> labels = new TreeMap<>();
        app.labels().forEach((name, value) -> labels.put(name, value.strip()));
        return new App(
                app.id(),
                app.configuredAt(),
                labels,
                app.servicePorts(),
                app.httpPortIndexes(),
                Duration.ofSeconds(app.responseSeconds()),
                Stream.concat(tasks(app, app.endpoints(), ""), tasks(app, app.unreachable(), UNREACHABLE))
                        .toList());
    }

    private static Stream<Task> tasks(Balancers.App app, List<Balancers.Task> tasks, String statePrefix) {
        return tasks.stream()
                .map(task -> new Task(
                        task.task(),
                        task.host(),
                        task.ports(),
                        statePrefix + task.state(),
                        task.weight(),
                        task.address().orElse(""),
                        app.containerPorts()));
    }

    /** Whether one of its ports asks for a login. */
    public boolean hasLogin() {
        return labels.keySet().stream().anyMatch(name -> name.endsWith("_LOGIN"));
    }

    /** The apps of a deployment group are one service, but not with other folders: those may be another team's. */
    String service() {
        String group = labels.get("HAPROXY_DEPLOYMENT_GROUP");
        return group == null ? id : "the deployment group " + group + " in " + id.substring(0, id.lastIndexOf('/') + 1);
    }
}
