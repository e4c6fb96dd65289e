package io.slipway.universe.jenkins;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.simulation.jenkins.FakeJenkins;
import io.slipway.simulation.jenkins.FakeJenkinsServer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures how quickly builds get agents and the cluster gets their resources back, and compares it with the pool's
 * targets. With Hudson and its real agents: the overhead of a new agent compared with its JVM's own start and connect,
 * measured separately in the same round, and when another task runs on the resources of an idle agent. With a fake
 * Jenkins whose agents are shell scripts: many agents at a time, because that many JVMs would overload a small machine.
 * The pool and the cluster are real in both.
 */
public final class CiAgents {
    private static final double OVERHEAD_MAX = 2;
    private static final double SPREAD_MAX = 5;
    private static final double RETURN_MAX = 5;
    private static final double REQUESTS_MAX = 2;
    /** The idle time after which an agent is removed here, in minutes and seconds. */
    private static final String IDLE_MINUTES = "0.05";

    private static final double IDLE_SECONDS = 3;
    private static final int PARALLEL = 20;
    private static final int MANY = 100;
    private static final int STEADY_SECONDS = 30;

    private final BenchmarkCluster cluster;
    private final List<String> summary = new ArrayList<>();
    private boolean passed = true;

    private CiAgents(BenchmarkCluster cluster) {
        this.cluster = cluster;
    }

    /** Arguments: {@code [--json] [ROUNDS (20)]}; environment: {@code SLIPWAY_ROOT}, the checkout. */
    public static void main(String[] arguments) throws Exception {
        List<String> words = new ArrayList<>(List.of(arguments));
        boolean json = words.remove("--json");
        int rounds = words.isEmpty() ? 20 : Integer.parseInt(words.get(0));
        boolean passed;
        try (BenchmarkCluster cluster = BenchmarkCluster.start("cpus:3;mem:12000;disk:20000;ports:[31000-32000]")) {
            CiAgents figures = new CiAgents(cluster);
            double overhead = rounds > 0 ? figures.single(rounds) : 0;
            figures.many();
            System.out.println();
            figures.summary.forEach(System.out::println);
            passed = figures.passed;
            if (json) {
                System.out.printf(
                        Locale.ROOT,
                        "{\"name\":\"ci-agents\",\"value\":%.3f,\"unit\":\"s\",\"against\":\"aim\","
                                + "\"against_value\":%.3f,\"ratio\":%.4f}%n",
                        overhead,
                        OVERHEAD_MAX,
                        overhead / OVERHEAD_MAX);
            }
        }
        System.exit(passed ? 0 : 1);
    }

    /** Runs one agent at a time with a real controller. Returns the 95th percentile of the overhead. */
    private double single(int rounds) throws Exception {
        System.out.println("Hudson 3.3.2 and its own agents, one build at a time");
        RealController hudson = RealController.on(cluster);
        hudson.job("pool", "linux");
        hudson.job("alone", "alone");
        cluster.run(
                "",
                "package",
                "install",
                "jenkins-agents",
                "--wait",
                "--set=controller.app=/hudson",
                "--set=controller.token=hudson/pool-token",
                "--set=controller.connection=tcp",
                "--set=agents.cpus=2",
                "--set=agents.idle-minutes=" + IDLE_MINUTES);
        List<Double> overheads = new ArrayList<>();
        List<Double> returns = new ArrayList<>();
        for (int round = 0; round <= rounds; round++) {
            double baseline = seconds(hudson.runAgent(cluster.folder().resolve("alone" + round), "alone", round + 1));
            long queued = System.currentTimeMillis();
            hudson.build("pool");
            RealController.Build build = hudson.built("pool", round + 1);
            double total = (build.beganMs() - queued) / 1000.0;
            double reuse = (awaitReuse(round) - build.endedMs()) / 1000.0 - IDLE_SECONDS;
            System.out.printf(
                    Locale.ROOT,
                    "%8s: queued to building %.2f s, a JVM alone %.2f s, overhead %.2f s; resources reused %.2f s"
                            + " after the idle time%n",
                    round == 0 ? "warm-up" : "round " + round,
                    total,
                    baseline,
                    total - baseline,
                    reuse);
            if (round > 0) {
                overheads.add(total - baseline);
                returns.add(reuse);
            }
        }
        cluster.run("", "package", "uninstall", "jenkins-agents", "--wait", "--wipe", "--yes");
        double overhead = percentile(overheads, 95);
        report(
                String.format(
                        Locale.ROOT,
                        "overhead of a new agent, p95 of %d (median %.2f s)",
                        rounds,
                        percentile(overheads, 50)),
                overhead,
                "s",
                OVERHEAD_MAX);
        report(
                "another task runs on an idle agent's resources, after its idle time, p95",
                percentile(returns, 95),
                "s",
                RETURN_MAX);
        return overhead;
    }

    /** Runs a task that does not fit next to an agent. Returns when it started. */
    private long awaitReuse(int round) throws Exception {
        String id = "/room" + round;
        cluster.send("POST", "/v2/apps", "{\"id\":\"" + id + "\",\"cmd\":\"sleep 1000\",\"cpus\":2,\"mem\":32}");
        String began = BenchmarkCluster.await("room", () -> {
            var task = cluster.get("/v2/apps" + id + "/tasks").path("tasks").path(0);
            return task.path("state").asText().equals("TASK_RUNNING")
                    ? task.path("startedAt").asText()
                    : null;
        });
        cluster.send("DELETE", "/v2/apps" + id, "");
        BenchmarkCluster.await(
                "end of the task",
                () -> cluster.get("/v2/tasks")
                                .path("tasks")
                                .findValuesAsText("appId")
                                .contains(id)
                        ? null
                        : true);
        return Instant.parse(began).toEpochMilli();
    }

    /** Runs many agents at a time with the fake Jenkins. */
    private void many() throws Exception {
        System.out.println("a fake Jenkins whose agents are shell scripts; the pool and the cluster are real");
        try (FakeJenkinsServer jenkins = new FakeJenkinsServer()) {
            cluster.run(FakeJenkinsServer.TOKEN, "secret", "create", "double/token");
            ObjectNode options = BenchmarkCluster.JSON.createObjectNode();
            options.putObject("controller")
                    .put("url", jenkins.url())
                    .put("user", FakeJenkinsServer.USER)
                    .put("token", "double/token");
            options.put(
                    "templates",
                    "[{\"name\":\"linux\",\"cpus\":0.01,\"mem\":64,\"maximum\":" + MANY + ",\"idle_minutes\":"
                            + IDLE_MINUTES + ",\"env\":{\"JAVA_HOME\":\""
                            + FakeJenkinsServer.jdk(cluster.folder().resolve("jdk")) + "\"}}]");
            cluster.run(options.toString(), "package", "install", "jenkins-agents", "--wait", "--options=-");
            spread(jenkins);
            load(jenkins);
            if (!jenkins.on(one -> one.mistakes).isEmpty()) {
                throw new IllegalStateException("invalid requests to Jenkins: " + jenkins.on(one -> one.mistakes));
            }
        }
    }

    private void spread(FakeJenkinsServer jenkins) throws Exception {
        Instant queued = Instant.now();
        queue(jenkins, PARALLEL, Duration.ofSeconds(20));
        List<FakeJenkins.Build> builds = BenchmarkCluster.await(
                "end of " + PARALLEL + " builds",
                () -> jenkins.on(one -> one.done.size() == PARALLEL ? List.copyOf(one.done) : null));
        List<Instant> begun =
                builds.stream().map(FakeJenkins.Build::started).sorted().toList();
        long nodes = builds.stream().map(FakeJenkins.Build::node).distinct().count();
        double last = seconds(Duration.between(begun.get(0), begun.get(PARALLEL - 1)));
        System.out.printf(
                Locale.ROOT,
                "%d builds queued at once: %d agents, the first began after %.2f s, the last %.2f s later%n",
                PARALLEL,
                nodes,
                seconds(Duration.between(queued, begun.get(0))),
                last);
        report(
                PARALLEL + " builds queued at once, on " + nodes + " agents: the last after the first",
                last,
                "s",
                SPREAD_MAX);
    }

    private void load(FakeJenkinsServer jenkins) throws Exception {
        queue(jenkins, MANY, Duration.ofMinutes(2));
        long before = jenkins.on(one -> one.requests);
        long begin = System.nanoTime();
        BenchmarkCluster.await(MANY + " builds", () -> jenkins.on(one -> one.building() == MANY ? true : null));
        long ready = jenkins.on(one -> one.requests);
        System.out.printf(
                Locale.ROOT,
                "%d agents came in %.1f s, with %d requests%n",
                MANY,
                (System.nanoTime() - begin) / 1e9,
                ready - before);
        begin = System.nanoTime();
        for (int second = 0; second < STEADY_SECONDS; second++) {
            if (second % 3 == 0) {
                queue(jenkins, 1, Duration.ofSeconds(1));
            }
            LockSupport.parkNanos(1_000_000_000);
        }
        double rate = (jenkins.on(one -> one.requests) - ready) / ((System.nanoTime() - begin) / 1e9);
        report("requests a second to a controller with " + MANY + " agents", rate, "", REQUESTS_MAX);
    }

    private static void queue(FakeJenkinsServer jenkins, int builds, Duration duration) {
        jenkins.on(one -> {
            for (int i = 0; i < builds; i++) {
                one.build("job" + i, "linux", duration);
            }
            return true;
        });
    }

    private void report(String what, double value, String unit, double limit) {
        passed &= value <= limit;
        summary.add(String.format(
                Locale.ROOT,
                "%-75s %6.2f %-2s aim: at most %.0f%s",
                what,
                value,
                unit,
                limit,
                value <= limit ? "" : "  MISSED"));
    }

    private static double percentile(List<Double> values, int percent) {
        List<Double> sorted = values.stream().sorted().toList();
        return sorted.get(Math.max(0, (sorted.size() * percent + 99) / 100 - 1));
    }

    private static double seconds(Duration duration) {
        return duration.toMillis() / 1000.0;
    }
}
