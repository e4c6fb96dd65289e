package io.slipway.installer.rollout;

import io.slipway.client.ClientException;
import io.slipway.client.Node;
import io.slipway.client.Nodes;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Volumes;
import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.host.HostException;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.preflight.Facts;
import io.slipway.installer.preflight.Probes;
import io.slipway.installer.state.StateFolder;
import io.slipway.installer.steps.HostVolume;
import io.slipway.installer.steps.Ownership;
import io.slipway.installer.steps.Removal;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Removes agents from the running cluster: drains them, cleans up their hosts, and removes them from the masters. Each
 * step first checks whether it is already done, so the command can be repeated after an interruption at any time. Used
 * by one thread.
 */
public final class NodeRemoval {
    /** How long to wait for masters that are restarting. */
    private static final Duration ANSWER_LIMIT = Duration.ofMinutes(1);

    /** States in which the agent has no tasks left to move. */
    private static final Set<String> EMPTY = Set.of("drained", "unreachable");

    private static final Duration REPORT_PERIOD = Duration.ofMinutes(1);
    private static final int UNKNOWN = 404;
    private static final String GOT_DATA =
            "the node was not removed, because it got data in the meantime; 'slipway node activate' ends its drain";

    private final Setting setting;
    private final Set<String> joined;

    /**
     * What it works with.
     *
     * @param drainLimit maximum time for moving the tasks
     * @param finishLimit how long builds and jobs may take to finish, before {@code drainLimit} begins
     * @param deleteVolumes whether agents with volumes are removed too
     * @param progress gets progress messages
     */
    public record Setting(
            Fleet fleet,
            Inventory inventory,
            StateFolder state,
            Cluster cluster,
            Clock clock,
            Duration drainLimit,
            Duration finishLimit,
            boolean deleteVolumes,
            Consumer<String> progress) {}

    /** @param setting what it works with */
    public NodeRemoval(Setting setting) {
        this(setting, Set.of());
    }

    /** @param joined the machines that joined with a reusable token: only the masters are asked about them */
    public NodeRemoval(Setting setting, Set<String> joined) {
        this.setting = setting;
        this.joined = Set.copyOf(joined);
    }

    /**
     * Checks that agents can be removed without losing data, and changes nothing.
     *
     * @param gone whether their machines are lost and must not be contacted
     * @return for each that has volumes which are given up, their list
     * @throws HostException if a machine is unreachable or belongs to another cluster
     * @throws RolloutException if there are volumes that could be saved, and may not be deleted
     */
    public List<String> check(List<HostSpec> specs, boolean gone) {
        List<NodeVolumes> all = new ArrayList<>();
        for (HostSpec spec : specs) {
            if (joined.contains(spec.address())) {
                all.add(ofMachine(spec.address()));
            } else if (gone) {
                all.add(new NodeVolumes(spec.address(), recorded(lastAddress(spec)), List.of()));
            } else {
                naming(spec, () -> all.add(volumes(spec, facts(spec).address(spec))));
            }
        }
        refuse(
                all.stream().filter(one -> !gone || one.areReachable()).toList(),
                gone
                        ? "nothing was changed, because the machine is not gone: it answers the masters"
                        : "nothing was changed, because data would be lost");
        return all.stream()
                .filter(NodeVolumes::exist)
                .map(one -> one.text(setting.clock().now()))
                .toList();
    }

    private void refuse(List<NodeVolumes> nodes, String why) {
        String lists = nodes.stream()
                .filter(NodeVolumes::exist)
                .map(one -> one.text(setting.clock().now()))
                .collect(Collectors.joining("\n"));
        if (!lists.isEmpty() && !setting.deleteVolumes()) {
            throw new RolloutException(why + ".\n" + lists + "\n" + NodeVolumes.REMEDY);
        }
    }

    private NodeVolumes volumes(HostSpec spec, String address) {
        Duration timeout = setting.inventory().ssh().commandTimeout();
        return new NodeVolumes(
                spec.address(),
                recorded(address),
                setting.fleet()
                        .on(spec, (same, host) -> HostVolume.on(host, timeout))
                        .orThrow());
    }

    /** The masters list the scheduler's volumes, and know whether other frameworks have any. */
    private NodeVolumes ofMachine(String address) {
        List<Volumes.Volume> recorded = recorded(address);
        if (recorded.isEmpty()
                && !setting.deleteVolumes()
                && agent(address).isPresent()
                && client().joinTokens().machines().stream()
                        .anyMatch(one -> one.name().equals(address) && one.holdsData())) {
            throw new RolloutException(
                    address + " was not removed, because another framework has volumes there.\n" + NodeVolumes.REMEDY);
        }
        return new NodeVolumes(address, recorded, List.of());
    }

    private List<Volumes.Volume> volumes() {
        List<Volumes.Volume> all = new ArrayList<>();
        Poller.until(setting.clock(), ANSWER_LIMIT, "the list of volumes", () -> {
            all.addAll(client().volumes().list("/", false).volumes());
            return Optional.empty();
        });
        return all;
    }

    private List<Volumes.Volume> recorded(String address) {
        return volumes().stream()
                .filter(volume ->
                        volume.host().equals(address) && !volume.state().equals("lost"))
                .toList();
    }

    /**
     * Removes an agent whose machine exists. {@link #check} first, so that one with volumes is not drained in vain.
     *
     * @throws HostException if the machine is unreachable, belongs to another cluster, or cannot be cleaned up
     * @throws RolloutException if its tasks cannot be moved in time, or it has volumes after that; the host is not
     *     changed then
     */
    public void remove(HostSpec spec) {
        if (joined.contains(spec.address())) {
            dismiss(spec);
        } else {
            naming(spec, () -> leave(spec));
        }
    }

    private void dismiss(HostSpec machine) {
        Optional<Node> agent = agent(machine.address());
        agent.filter(one -> !EMPTY.contains(one.state())).ifPresent(this::drain);
        refuse(List.of(ofMachine(machine.address())), GOT_DATA);
        boolean _ = forget(machine.address(), agent);
        log(machine, "removed");
    }

    private static void naming(HostSpec spec, Runnable work) {
        try {
            work.run();
        } catch (HostException e) {
            boolean lost = e.kind() == HostException.Kind.UNREACHABLE;
            throw new HostException(
                    e.kind(),
                    spec.address() + ": " + e.found(),
                    e.remedy() + (lost ? "; if the machine is permanently lost, use --gone" : ""));
        }
    }

    private Facts facts(HostSpec spec) {
        Facts facts = setting.fleet()
                .on(spec, (same, host) -> Facts.of(host, setting.inventory(), setting.clock()))
                .orThrow();
        owner().checkRemoval(facts.installed());
        return facts;
    }

    private Ownership owner() {
        return Ownership.of(setting.inventory().clusterName(), setting.state());
    }

    private void leave(HostSpec spec) {
        Facts facts = facts(spec);
        String address = facts.address(spec);
        Optional<Node> agent = agent(address);
        if (agent.isPresent() && !EMPTY.contains(agent.get().state())) {
            if (facts.all("own-unit").contains("slipway-agent")) {
                drain(agent.get());
            } else {
                setting.progress().accept(address + "  the agent is stopped, so there are no tasks to move");
            }
        }
        refuse(List.of(volumes(spec, address)), GOT_DATA);
        Duration timeout = setting.inventory().ssh().commandTimeout();
        boolean _ = setting.fleet()
                .on(spec, (same, host) -> {
                    boolean there = Removal.from(host, owner(), "", timeout);
                    Probes.end(host, setting.inventory().clusterName());
                    return there;
                })
                .orThrow();
        boolean known = forget(address, agent);
        log(spec, known ? "removed" : "removed; the masters did not know the agent");
    }

    /**
     * Removes an agent whose machine is lost, by its last address.
     *
     * @return why this is not possible; empty if it is done
     */
    public Optional<String> forget(HostSpec spec) {
        String address = lastAddress(spec);
        if (forget(address, agent(address))) {
            log(spec, "removed");
            return Optional.empty();
        }
        String others = agents().stream().map(Node::hostname).sorted().collect(Collectors.joining(", "));
        return Optional.of("the masters do not know an agent " + address + "; they know "
                + (others.isEmpty() ? "none" : others) + ". If it was removed before, remove " + spec.address()
                + " from cluster.yaml; if it is one of these, use 'slipway node remove'");
    }

    private String lastAddress(HostSpec spec) {
        return KnownAddresses.of(setting.state(), spec)
                .filter(any -> !joined.contains(spec.address()))
                .orElse(spec.address());
    }

    /** Returns whether the masters knew the agent. */
    private boolean forget(String address, Optional<Node> agent) {
        boolean admitted = ask("the certificate to be revoked", nodes -> nodes.revoke(address));
        agent.ifPresent(one -> {
            boolean _ = ask("the agent to be removed", nodes -> removed(nodes, one.id()));
            if (setting.deleteVolumes()) {
                giveUpVolumes(one);
            }
        });
        return admitted || agent.isPresent();
    }

    /** Otherwise their users would wait for a restore. */
    private void giveUpVolumes(Node agent) {
        Poller.until(setting.clock(), ANSWER_LIMIT, "its volumes to be given up", () -> {
            List<Volumes.Volume> left = volumes().stream()
                    .filter(one -> one.isRecorded() && one.agentId().equals(agent.id()))
                    .toList();
            left.stream().filter(one -> one.state().equals("lost")).forEach(client().volumes()::remove);
            return left.stream().findFirst().map(one -> one.title() + " is " + one.state());
        });
    }

    /** It may have been removed by an earlier request whose response was lost. */
    private static boolean removed(Nodes nodes, String id) {
        try {
            nodes.remove(id);
            return true;
        } catch (ClientException e) {
            if (e.status() != UNKNOWN) {
                throw e;
            }
            return false;
        }
    }

    private void log(HostSpec spec, String what) {
        setting.state().log(spec.address(), what);
        setting.progress().accept(spec.address() + "  " + what);
    }

    private void drain(Node agent) {
        if (!agent.state().equals("draining")) {
            Nodes.Drain usual = new Nodes.Drain(Optional.empty(), Optional.empty(), OptionalInt.empty(), false);
            boolean _ = ask("the drain to start", nodes -> {
                nodes.drain(agent.id(), usual, setting.finishLimit());
                return true;
            });
        }
        setting.progress().accept(agent.hostname() + "  moving its tasks");
        awaitWork(agent);
        Poller.until(
                setting.clock(),
                setting.drainLimit(),
                "the tasks of " + agent.hostname() + " to move",
                () -> door().all().stream()
                        .filter(one -> one.id().equals(agent.id()))
                        .filter(one -> !EMPTY.contains(one.state()))
                        .map(one -> "the node is " + one.state() + "; 'slipway node activate' allows new tasks again")
                        .findFirst());
    }

    /** Reports them every minute. A drain that somebody else has started may wait for longer. */
    private void awaitWork(Node agent) {
        AtomicLong due = new AtomicLong(setting.clock().nanoTime());
        Duration limit = setting.finishLimit().plus(setting.drainLimit());
        Poller.until(setting.clock(), limit, "the builds and jobs of " + agent.hostname(), () -> {
            Optional<String> work = door().all().stream()
                    .filter(one -> one.id().equals(agent.id()))
                    .map(one -> one.state().equals("awaited") ? "it has not reached the new leader" : one.awaited())
                    .filter(text -> !text.isEmpty())
                    .findFirst();
            if (work.isPresent() && setting.clock().nanoTime() - due.get() >= 0) {
                due.addAndGet(REPORT_PERIOD.toNanos());
                setting.progress().accept(agent.hostname() + "  waiting: " + work.get());
            }
            return work;
        });
    }

    /** The builds and runs of jobs on an agent. */
    public List<Node.Finishing> finishing(HostSpec spec) {
        return ask("the list of tasks", Nodes::finishing).getOrDefault(lastAddress(spec), List.of());
    }

    private Optional<Node> agent(String address) {
        return agents().stream().filter(one -> one.hostname().equals(address)).findFirst();
    }

    private List<Node> agents() {
        return ask("the list of agents", Nodes::all);
    }

    /** Repeats a request until a master responds. */
    private <T> T ask(String what, Function<Nodes, T> question) {
        List<T> answers = new ArrayList<>();
        Poller.until(setting.clock(), ANSWER_LIMIT, what, () -> {
            answers.add(question.apply(door()));
            return Optional.empty();
        });
        return answers.get(0);
    }

    private Nodes door() {
        return client().nodes();
    }

    private SlipwayClient client() {
        return setting.cluster().answering(setting.inventory().masters());
    }
}
