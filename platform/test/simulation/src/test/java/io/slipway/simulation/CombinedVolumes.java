package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpRequest;
import io.slipway.jobs.http.JobsApi;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.operations.VolumeOperations;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntConsumer;

/**
 * An app, a pod and a job share a volume, and a store has one for itself. People rename, move and wipe them, and remove
 * their nodes. The rules of {@link SimulatedDisks} hold for each volume, unless a command has named it.
 */
final class CombinedVolumes {
    private static final int LIMIT_SECONDS = 600;

    private final CombinedCluster cluster;
    private final World world;
    private final Faults dice;
    private final IntConsumer pass;
    private final SimulatedDisks disks;
    private final TransferClient transfers;

    private final Set<String> done = new TreeSet<>();
    private String files = "files";
    private int store;
    private int data;
    private int serial;

    /** @param pass lets seconds pass under the other rules */
    CombinedVolumes(CombinedCluster cluster, IntConsumer pass) {
        this.cluster = cluster;
        this.world = cluster.world;
        this.dice = world.faults();
        this.pass = pass;
        this.disks = new SimulatedDisks(world);
        this.transfers = new TransferClient(cluster, disks, this::disturb);
    }

    SimulatedDisks disks() {
        return disks;
    }

    /** The kinds of steps that have taken effect. */
    Set<String> done() {
        return done;
    }

    void install() {
        world.masters().killBudget().watch(task -> {
            if (task.value().matches("shop[._](api|worker|store-|sweep).*")) {
                world.masters().killBudget().allowOneLike(task);
            }
        });
        world.agents().forEach(agent -> agent.checkLaunches(task -> launching(agent, task)));
        share();
        deployStore();
        pass.accept(10);
    }

    private String mount(String path, String name, boolean shared) {
        return "{'containerPath':'%s','named':{'name':'%s','size':5,'shared':%s}}".formatted(path, name, shared);
    }

    /** Repeats a request until a leader has answered it. */
    private int send(String method, String path, String body) {
        int[] status = {0};
        await(
                method + " " + path,
                () -> (status[0] = cluster.send(method, path, body.replace('\'', '"'))
                                .status())
                        != 503);
        return status[0];
    }

    /** They book no CPUs, which the others may have taken on their node. A store may do without the shared files. */
    private int app(String name, int instances, String mounts) {
        return send(
                "PUT",
                "/v2/apps/shop/" + name + "?force=true",
                "{'cmd':'run %d','cpus':0,'mem':32,'instances':%d,'maxLaunchDelaySeconds':10,'container':{'type':'MESOS','volumes':[%s]},'labels':{%s}}"
                        .formatted(
                                ++serial,
                                instances,
                                mounts,
                                name.startsWith("store-") ? "'SLIPWAY_SCRATCH':'files'" : ""));
    }

    private void share() {
        assertThat(app("api", 1 + dice.below(3), mount("files", files, true))).isLessThan(300);
        String pod = """
            {'id':'/shop/worker','volumes':[{'name':'v','named':{'name':'%s','size':5,'shared':true}}],
             'containers':[{'name':'main','resources':{'cpus':0.1,'mem':32},'exec':{'command':{'shell':'work'}},
             'volumeMounts':[{'name':'v','mountPath':'files'}]}]}""".formatted(files);
        if (send("POST", "/v2/pods", pod) != 201) {
            assertThat(send("PUT", "/v2/pods/shop/worker?force=true", pod)).isEqualTo(200);
        }
        String job =
                "{'id':'shop.sweep','labels':{'%s':'3000'},'run':{'cmd':'sweep','cpus':0.01,'mem':32,'maxLaunchDelay':60,'volumes':[%s]}}"
                        .formatted(SimulatedTask.LIFETIME_LABEL, mount("files", files, true));
        if (send("PUT", "/v1/jobs/shop.sweep", job) == 404) {
            send("POST", "/v1/jobs", job);
        }
    }

    /** With both volumes it is refused while they are on two nodes. */
    private void deployStore() {
        String own = mount("data" + data, "data" + data, false);
        boolean bothExist = volume(files).isPresent() && volume("data" + data).isPresent();
        if (!bothExist
                || dice.chance(0.5)
                || app("store-" + store, 1, own + "," + mount("files", files, true)) == 422) {
            assertThat(app("store-" + store, 1, own)).isLessThan(300);
        }
    }

    /** The pod has to book CPUs, so it could wait for ever. */
    void removePod() {
        send("DELETE", "/v2/pods/shop/worker?force=true", "");
    }

    void act() {
        Optional<VolumeLocation> chosen = volume(dice.chance(0.5) ? files : "data" + data);
        switch (dice.below(10)) {
            case 0 -> share();
            case 1 -> send("POST", "/v1/jobs/shop.sweep/runs", "{}");
            case 2 -> replaceStore(false);
            case 3 -> replaceStore(true);
            case 4 -> volume(files).ifPresent(this::rename);
            case 5, 6, 7 -> chosen.ifPresent(this::removeNode);
            default -> chosen.ifPresent(this::move);
        }
    }

    private List<VolumeLocation> volumes() {
        await("a master leads", () -> cluster.leader().isPresent());
        return cluster.leader().orElseThrow().scheduler().snapshot().volumes();
    }

    Optional<VolumeLocation> volume(String name) {
        return volumes().stream()
                .filter(one -> one.names().contains("/shop/" + name))
                .findFirst();
    }

    /** Empty if it is refused, or the leader fails. */
    private <T> Optional<T> decide(Function<VolumeOperations, T> operation) {
        return cluster.ask(leader -> leader.scheduler().volumes(operation));
    }

    private void replaceStore(boolean wipe) {
        if (wipe) {
            disks.wiped.add("data" + data++);
        }
        send("DELETE", "/v2/apps/shop/store-" + store++ + "?force=true&wipe=" + wipe, "");
        deployStore();
        done.add(wipe ? "wipe" : "rename a service");
    }

    private void rename(VolumeLocation volume) {
        files = "files" + ++serial;
        cluster.note(volume.title() + " becomes " + files);
        await(
                "the new name",
                () -> decide(all -> all.naming().rename(volume.persistenceId(), "/shop/" + files))
                        .isPresent());
        share();
        deployStore();
        done.add("rename a volume");
    }

    /** Restores a lost volume from a backup that has its last write. Returns whether it is known to be done. */
    boolean move(VolumeLocation volume) {
        String kind = volume.lost() ? "restore" : "move";
        boolean moved = disks.expected(volume.persistenceId())
                .filter(data -> transfers.run(kind, volume, data.archive()).isDone())
                .isPresent();
        if (moved) {
            done.add(kind);
        }
        await(
                "a leader that knows the outcome",
                () -> decide(VolumeOperations::inventory).isPresent());
        return moved;
    }

    /** While a transfer runs, a job is due, or the leader fails. */
    private void disturb() {
        if (dice.chance(0.1)) {
            cluster.leader().map(CombinedCluster.Parts::node).ifPresent(leader -> {
                var unused = world.time().after(dice.between(0, 1_000), leader::crash);
                leader.startAfter(Duration.ofSeconds(4));
            });
        } else if (dice.chance(0.2)) {
            var unused = world.time().after(dice.between(0, 1_000), this::startJob);
        }
        pass.accept(1);
    }

    private void startJob() {
        cluster.leader().ifPresent(leader -> {
            var unused = new JobsApi(leader.jobs(), new Metrics(), "", "")
                    .handle(HttpRequest.json("POST", "/v1/jobs/shop.sweep/runs", "{}"));
        });
    }

    /** Not a node of the database, which has other rules. The machine joins again as a new agent. */
    private void removeNode(VolumeLocation volume) {
        AgentId id = volume.agentId();
        if (volumes().stream()
                .anyMatch(one -> one.agentId().equals(id) && one.app().equals(CombinedCluster.DB))) {
            move(volume);
            return;
        }
        SimulatedAgent agent = world.agents().stream()
                .filter(one -> id.equals(one.id()))
                .findFirst()
                .orElseThrow();
        cluster.note(agent + " is removed");
        agent.losePower();
        await(
                "the removal",
                () -> cluster.ask(leader -> leader.node().master().markGone(id)).isPresent());
        await("the machine joins again", () -> {
            agent.start();
            return agent.isRegistered() && !id.equals(agent.id());
        });
        await(
                "the loss is reported",
                () -> volumes().stream()
                        .anyMatch(one -> one.lost() && one.persistenceId().equals(volume.persistenceId())));
        pass.accept(20);
        for (VolumeLocation lost :
                volumes().stream().filter(VolumeLocation::lost).toList()) {
            if ((dice.chance(0.3) || !move(lost)) && volumes().contains(lost)) {
                giveUp(lost);
            }
        }
    }

    private void giveUp(VolumeLocation lost) {
        cluster.note(lost.title() + " is given up");
        disks.giveUp(lost.persistenceId());
        await(
                "it is given up",
                () -> decide(all -> all.remove(lost)).isPresent() || !volumes().contains(lost));
        done.add("give up");
    }

    private void launching(SimulatedAgent agent, TaskInfo task) {
        task.namedVolumes().stream()
                .filter(ContainerInfo.Source.Named::exclusive)
                .forEach(volume -> assertThat(cluster.processes().stream()
                                .filter(other ->
                                        other.task().info().namedVolumes().contains(volume))
                                .map(CombinedCluster.Running::id))
                        .as("the writers of %s", volume.name())
                        .isSubsetOf(task.taskId().value()));
        disks.write(agent, task);
    }

    /** To be called once a second. */
    void check() {
        cluster.processes()
                .forEach(process -> disks.write(process.agent(), process.task().info()));
        world.agents()
                .forEach(agent -> assertThat(agent.destroyedVolumes())
                        .as("destroyed volumes that no command has named")
                        .allMatch(id -> disks.wiped.contains(id.split("#", 3)[1])));
    }

    private void await(String what, BooleanSupplier condition) {
        for (int second = 0; !condition.getAsBoolean(); second++) {
            assertThat(second).as("seconds until %s", what).isLessThan(LIMIT_SECONDS);
            pass.accept(1);
        }
    }
}
