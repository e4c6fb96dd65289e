package io.slipway.simulation;

import static io.slipway.simulation.CombinedCluster.DB;
import static io.slipway.simulation.CombinedCluster.POD;
import static io.slipway.simulation.CombinedCluster.TEAM;
import static io.slipway.simulation.CombinedCluster.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.allocator.Quota;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.master.journal.Deactivation;
import io.slipway.mesosapi.TaskId;
import io.slipway.resources.Resources;
import io.slipway.resources.Value;
import io.slipway.scheduler.release.Release;
import io.slipway.simulation.CombinedCluster.Parts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A team and an operator use a random choice of features at the same time, under {@link CombinedRules}. */
final class CombinedRun {
    private static final String RELEASES = "/slipway/v1/releases";
    private static final int ROUNDS = 40;
    private static final int ALL_CPUS = 24;
    private static final int DATABASE_CPUS_MAX = 3;
    private static final int SETTLING_SECONDS = 900;

    /** Each run leaves out some, because one feature often hides the faults of two others. */
    enum Feature {
        RESTORES,
        CLOCKS,
        VOLUMES,
        RELEASES,
        SCALING,
        AUTOSCALING,
        DRAINS,
        QUOTAS,
        RESIZING,
        PODS,
        JOBS,
        FAILOVERS,
        ADDRESSES,
        CRASHES,
        PRIORITIES,
        LENDING
    }

    /** These fill the cluster, which makes a run slower, so they are only used on request. */
    private static final List<Feature> CROWDING = List.of(Feature.PRIORITIES, Feature.LENDING);

    private final CombinedCluster cluster;
    private final CombinedRules rules;
    private final CombinedNeighbours neighbours;
    private final World world;
    private final CombinedRestores restores;
    private final CombinedClocks clocks;
    private final CombinedOutages outages;
    private final CombinedVolumes volumes;
    private final Set<SimulatedAgent> everDrained = new HashSet<>();
    private final Faults dice;
    private final List<Feature> features = new ArrayList<>();
    private int serial;
    private int limit = ALL_CPUS;
    private int volumeSize = 10;

    /** Chooses the features by the seed. */
    CombinedRun(long seed) {
        this(seed, List.of());
    }

    /** With priorities and lending, and further features by the seed. */
    static CombinedRun crowded(long seed) {
        CombinedRun run = new CombinedRun(seed);
        run.features.addAll(CROWDING);
        return run;
    }

    /** With restores and jumps of clocks, and further features by the seed. */
    static CombinedRun withDisasters(long seed) {
        CombinedRun run = new CombinedRun(seed);
        run.features.addAll(List.of(Feature.RESTORES, Feature.CLOCKS));
        return run;
    }

    CombinedRun(long seed, List<Feature> chosen) {
        cluster = new CombinedCluster(seed);
        rules = new CombinedRules(cluster);
        neighbours = new CombinedNeighbours(cluster);
        world = cluster.world;
        dice = world.faults();
        restores = new CombinedRestores(cluster, this::pass);
        clocks = new CombinedClocks(cluster);
        outages = new CombinedOutages(cluster);
        volumes = new CombinedVolumes(cluster, this::pass);
        features.addAll(
                chosen.isEmpty()
                        ? Stream.of(Feature.values())
                                .filter(one ->
                                        one != Feature.RESTORES && one != Feature.CLOCKS && one != Feature.VOLUMES)
                                .filter(one -> !CROWDING.contains(one))
                                .filter(one -> one == Feature.RELEASES || dice.chance(0.7))
                                .toList()
                        : chosen);
    }

    /** @throws AssertionError at the first violation of a rule, with all that was done before */
    void run() {
        try {
            CombinedSpread spread = new CombinedSpread(cluster, this::pass);
            spread.install();
            install();
            dice.start(50, 0.05);
            for (int round = 0; round < ROUNDS; round++) {
                use(dice.chance(0.2) ? Feature.RELEASES : any(features));
                pass(dice.chance(0.4) ? 0 : dice.below(20));
            }
            settle();
            clocks.checkRecovered(this::pass);
            spread.checkCalm();
        } catch (AssertionError e) {
            throw new AssertionError(
                    e.getMessage() + "\nat " + world.time().now() + ", after:\n" + String.join("\n", cluster.story), e);
        }
    }

    /** A drain stops the run of a job. */
    private void allowKillByDrain(TaskId task) {
        if (task.value().startsWith("shop.report_")
                && everDrained.stream()
                        .flatMap(SimulatedAgent::tasks)
                        .anyMatch(one -> one.info().taskId().equals(task))) {
            world.masters().killBudget().allowOneLike(task);
        }
    }

    private void install() {
        world.masters().killBudget().watch(this::allowKillByDrain);
        create("/v2/groups", "{\"id\":\"/shop\",\"enforceRole\":true}");
        create("/v2/apps", web(3, 200));
        create("/v2/apps", database());
        create("/v2/pods", pod());
        create("/v1/jobs", """
                {"id":"shop.report","labels":{"%s":"20000"},"run":{"cmd":"report","cpus":1,"mem":64}}""".formatted(SimulatedTask.LIFETIME_LABEL));
        pass(10);
        if (features.contains(Feature.VOLUMES)) {
            volumes.install();
        }
        if (hasNeighbours()) {
            neighbours.install();
        }
        if (features.contains(Feature.LENDING)) {
            neighbours.lend();
        }
    }

    private boolean hasNeighbours() {
        return features.stream().anyMatch(CROWDING::contains);
    }

    /** Adds named volumes, whose several kinds of steps get several shares of the rounds. */
    CombinedRun withVolumes() {
        features.addAll(Collections.nCopies(8, Feature.VOLUMES));
        return this;
    }

    CombinedVolumes volumes() {
        return volumes;
    }

    CombinedNeighbours neighbours() {
        return neighbours;
    }

    private void create(String path, String body) {
        assertThat(cluster.send("POST", path, body).status()).isEqualTo(201);
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            world.pass(Duration.ofSeconds(1));
            rules.check();
            volumes.check();
            outages.check();
        }
    }

    private <T> T any(List<T> choices) {
        return choices.get(dice.below(choices.size()));
    }

    private void use(Feature feature) {
        SimulatedAgent agent = any(world.agents());
        switch (feature) {
            case RELEASES -> activeRelease().ifPresentOrElse(this::steer, this::release);
            case SCALING -> {
                rules.scaled();
                cluster.send("PATCH", "/v2/apps" + WEB, "{\"instances\":" + (1 + dice.below(5)) + "}");
            }
            case AUTOSCALING -> {
                cluster.load = dice.below(60);
                cluster.note("the load is " + cluster.load);
            }
            case RESTORES -> restores.loseAllMasters();
            case VOLUMES -> volumes.act();
            case CLOCKS -> clocks.jump();
            case DRAINS -> drain(agent, dice.chance(0.5));
            case QUOTAS -> limit(4 + dice.below(8));
            case RESIZING -> cluster.send("PUT", "/v2/apps" + DB + "?force=" + dice.chance(0.5), database());
            case PODS -> cluster.send("PUT", "/v2/pods" + POD + "?force=true", pod());
            case JOBS -> cluster.send("POST", "/v1/jobs/shop.report/runs", "{}");
            case FAILOVERS -> cluster.leader().map(Parts::node).ifPresent(this::failOver);
            case ADDRESSES -> {
                cluster.note(agent + " becomes moved-" + ++serial);
                agent.moveTo("moved-" + serial);
            }
            case CRASHES -> crash(agent);
            case PRIORITIES -> neighbours.changeDemand();
            case LENDING -> neighbours.changeUse();
        }
    }

    /** Versions differ in the position of their HTTP port, and in their rules for autoscaling. */
    private String web(int instances, int status) {
        int port = dice.below(2);
        int min = 1 + dice.below(2);
        String autoscale = """
                ,"autoscale":{"min":%d,"max":%d,"prometheus":{"query":"load","perInstance":10},
                "down":{"windowSeconds":10}}""".formatted(min, min + dice.below(4));
        return """
                {"id":"/shop/web","cmd":"serve %d","cpus":0.5,"mem":64,"instances":%d,"env":{"STATUS":"%d"},
                "maxLaunchDelaySeconds":10,"portDefinitions":[%s{"port":0,"name":"http"}],
                "labels":{"DCOS_SERVICE_NAME":"web","DCOS_SERVICE_SCHEME":"http","DCOS_SERVICE_PORT_INDEX":"%d"}%s}""".formatted(
                        ++serial,
                        instances,
                        status,
                        "{\"port\":0,\"name\":\"metrics\"},".repeat(port),
                        port,
                        features.contains(Feature.AUTOSCALING) && dice.chance(0.5) ? autoscale : "");
    }

    private String database() {
        volumeSize += 10 * dice.below(2);
        return """
                {"id":"/shop/db","cmd":"store","cpus":%s,"mem":%d,"instances":2,"maxLaunchDelaySeconds":10,
                "portDefinitions":[%s{"port":0}],"container":{"type":"MESOS",
                "volumes":[{"containerPath":"data","mode":"RW","persistent":{"size":%d}}]}}""".formatted(
                0.5 * (1 + dice.below(3)), 128 << dice.below(3), "{\"port\":0},".repeat(dice.below(2)), volumeSize);
    }

    private String pod() {
        return """
                {"id":"/shop/pod","scaling":{"kind":"fixed","instances":%d},"containers":[
                {"name":"main","resources":{"cpus":0.2,"mem":32},"exec":{"command":{"shell":"work %d"}}},
                {"name":"side","resources":{"cpus":0.2,"mem":32},"exec":{"command":{"shell":"help"}}}]}""".formatted(1 + dice.below(3), dice.below(2));
    }

    private Optional<Release> activeRelease() {
        return cluster.leader().stream()
                .flatMap(leader -> leader.node().apps().releases().stream())
                .filter(release -> !release.status().state().isEnd())
                .findFirst();
    }

    private void release() {
        String strategy = any(List.of("rolling", "blue-green", "canary"));
        String steps = """
                ,"keepOldSeconds":10,"steps":[{"weight":%d,"holdSeconds":10,"approval":%s}]""".formatted(strategy.equals("canary") ? 30 : 0, dice.chance(0.5));
        HttpResponse.Full response = cluster.send("POST", RELEASES, """
                {"strategy":"%s","autoRollback":true,"timeoutSeconds":90%s,"apps":[%s]}""".formatted(
                        strategy,
                        strategy.equals("rolling") ? "" : steps,
                        web(1 + dice.below(4), dice.chance(0.2) ? 500 : 200)));
        if (response.status() == 201) {
            JsonNode started = Json.parse(response.body());
            Instant version = Instant.parse(started.at("/apps/0/versionBefore").asText());
            rules.released(
                    started.path("id").asText(),
                    cluster.leader()
                            .flatMap(leader -> leader.node().apps().appAt(WEB, version))
                            .orElse(null));
        } else if (response.status() == 503) {
            rules.released("", null);
        }
    }

    private void steer(Release release) {
        String step = "?step="
                + (release.status().isStaged() ? release.status().stage().step() + 1 : 0);
        List<String> actions = List.of("abort", "promote" + step, "hold", "promote" + step + "&full=true");
        cluster.send("POST", RELEASES + "/" + release.id() + "/" + any(actions), "");
    }

    /** Returns whether the leader has answered. */
    private boolean drain(SimulatedAgent agent, boolean begin) {
        if (begin) {
            everDrained.add(agent);
        }
        cluster.note(agent + (begin ? " is drained" : " is activated"));
        return cluster.ask(leader -> begin
                        ? leader.node()
                                .master()
                                .deactivate(
                                        agent.id(),
                                        now -> new Deactivation(
                                                new Deactivation.Drain(now, Duration.ofSeconds(2), false, null, 2),
                                                false))
                        : leader.node().master().reactivate(agent.id()))
                .isPresent();
    }

    /** Returns whether the leader has accepted it. Until then, the higher of both limits may apply. */
    private boolean limit(int cpus) {
        expectLimit(Math.max(limit, cpus));
        Quota quota = new Quota(Map.of(), Map.of(Resources.CPUS, Value.Scalar.of(cpus)));
        String problem = cluster.ask(leader -> leader.node().master().changeQuotas(Map.of(TEAM, quota), false))
                .orElse("no answer");
        cluster.note("a limit of " + cpus + " CPUs " + problem);
        if (problem.isEmpty()) {
            // A limit takes nothing away: neither tasks that a new leader does not know yet, nor what volumes keep.
            double kept = DATABASE_CPUS_MAX
                    + cluster.processes().stream()
                            .filter(process -> !process.isOf(DB) && !CombinedNeighbours.owns(process.id()))
                            .mapToDouble(
                                    process -> process.task().info().resources().amount(Resources.CPUS))
                            .sum();
            expectLimit(Math.max(cpus, Math.min(limit, (int) Math.ceil(kept))));
        }
        return problem.isEmpty();
    }

    private void expectLimit(int cpus) {
        limit = cpus;
        world.setMaxResources(TEAM, Resources.parse("cpus:" + cpus));
    }

    /** A moment later, so that it may interrupt the next request. */
    private void failOver(MasterNode leader) {
        cluster.note(leader + " ends");
        var unused = world.time().after(dice.between(0, 300), dice.chance(0.5) ? leader::crash : leader::stop);
        leader.startAfter(dice.between(1_000, 15_000));
    }

    private void crash(SimulatedAgent agent) {
        neighbours.crashed();
        if (dice.chance(0.5)) {
            List<SimulatedTask> tasks = agent.tasks().toList();
            if (!tasks.isEmpty()) {
                SimulatedTask task = any(tasks);
                cluster.note(task.info().taskId() + " fails");
                task.fail();
            }
            return;
        }
        Duration pause = dice.between(100, dice.chance(0.2) ? 150_000 : 10_000);
        if (dice.chance(0.5)) {
            cluster.note(agent + " has no power for " + pause);
            agent.losePower();
        } else {
            cluster.note(agent + " is down for " + pause);
            agent.crash();
        }
        var unused = world.time().after(pause, agent::start);
    }

    /** Takes away every reason to wait. Then everything must end. */
    private void settle() {
        dice.stop();
        world.agents().forEach(SimulatedAgent::start);
        if (features.contains(Feature.VOLUMES)) {
            volumes.removePod();
        }
        boolean free = false;
        boolean crowded = hasNeighbours();
        for (int second = 0; second < SETTLING_SECONDS; second += 5) {
            free = free || (limit(ALL_CPUS) && world.agents().stream().allMatch(agent -> drain(agent, false)));
            activeRelease()
                    .filter(release -> release.status().isStaged()
                            && release.status().stage().phase().measures())
                    .ifPresent(this::steer);
            pass(5);
            if (free && crowded) {
                neighbours.settle(this::pass);
                crowded = false;
            }
            if (free && rules.unfinished().isEmpty()) {
                return;
            }
        }
        throw new AssertionError("this does not end: " + rules.unfinished());
    }
}
