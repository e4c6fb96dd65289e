package io.slipway.scheduler;

import io.slipway.endpoints.AppEndpoints;
import io.slipway.endpoints.Counts;
import io.slipway.endpoints.Endpoint;
import io.slipway.endpoints.Proxies;
import io.slipway.endpoints.ProxyKind;
import io.slipway.endpoints.TaskTraffic;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A front door on simulated time: it follows the endpoint feed, sends requests by the weights, and reports. */
final class FakeProxy {
    /** In each 100 ms. */
    double requests = 10;

    /** Whether it follows the feed. */
    boolean follows = true;

    /** Whether the requests to the tasks with this command fail. */
    Predicate<String> fails = command -> false;

    /** The requests that have not ended, by task. */
    final Map<String, Long> open = new HashMap<>();

    /** The requests to tasks that had ended. */
    double lost;

    private final TestCluster cluster;
    private final Map<String, Double> sent = new HashMap<>();
    private Map<String, Integer> rotation = Map.of();

    FakeProxy(TestCluster cluster) {
        this.cluster = cluster;
        cluster.time.newLoop("proxy").every(Duration.ofMillis(100), this::tick);
    }

    private Map<String, String> commands() {
        return cluster.master.tasks.live("web").stream()
                .collect(Collectors.toMap(
                        task -> task.info.taskId().value(),
                        task -> task.info.command().value()));
    }

    /** The percentage of requests for the tasks with this command. */
    double share(String command) {
        Map<String, String> commands = commands();
        return 100.0
                * rotation.entrySet().stream()
                        .filter(one -> command.equals(commands.get(one.getKey())))
                        .mapToInt(Map.Entry::getValue)
                        .sum()
                / rotation.values().stream().mapToInt(Integer::intValue).sum();
    }

    private void tick() {
        AppEndpoints app = cluster.scheduler().endpoints().apps().get(TestCluster.id("/web"));
        if (follows && cluster.api().isLeading()) {
            rotation = (app == null ? List.<Endpoint>of() : app.endpoints())
                    .stream()
                            .filter(one -> one.state() == Endpoint.State.READY)
                            .collect(Collectors.toMap(Endpoint::taskId, Endpoint::weight));
        }
        Map<String, String> commands = commands();
        double sum = rotation.values().stream().mapToInt(Integer::intValue).sum();
        rotation.forEach((task, weight) -> {
            sent.merge(task, requests * weight / sum, Double::sum);
            lost += commands.containsKey(task) ? 0 : requests * weight / sum;
        });
        Proxies proxies = cluster.scheduler().proxies();
        Map<String, TaskTraffic> report = new HashMap<>();
        for (String task : proxies.wanted(ProxyKind.FRONT_DOOR)) {
            long count = sent.getOrDefault(task, 0.0).longValue();
            Counts counts = new Counts(count, fails.test(commands.getOrDefault(task, "")) ? count : 0, 5 * count);
            report.put(task, new TaskTraffic(rotation.getOrDefault(task, 0), open.getOrDefault(task, 0L), counts));
        }
        proxies.report("fake", "fake", ProxyKind.FRONT_DOOR, report);
    }
}
