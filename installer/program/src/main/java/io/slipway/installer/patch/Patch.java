package io.slipway.installer.patch;

import io.slipway.client.Node;
import io.slipway.installer.host.HostException;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Role;
import io.slipway.installer.preflight.Facts;
import io.slipway.installer.rollout.MasterReplacement;
import io.slipway.installer.rollout.RolloutException;
import io.slipway.installer.steps.Ownership;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Patches hosts one at a time: first one that an earlier run left out of use, then agents, public agents, followers,
 * and the leader. It stops at the first failure; the same order continues there. Used by one thread.
 */
public final class Patch {
    private final MasterReplacement.Setting setting;
    private final PatchOrder order;
    private final Supplier<String> attempts;
    private final PatchJournal journal;
    private final PatchedCluster cluster;

    /** What has become of a host. */
    public enum Status {
        /** By this run. */
        PATCHED,
        /** By an earlier run of the same patch. */
        PATCHED_BEFORE,
        /** The patch has stopped here. */
        FAILED,
        /** Its turn has not come. */
        PENDING
    }

    /**
     * The result for a host.
     *
     * @param notes why it failed; in a preview, what it would wait for and what would be interrupted
     */
    public record HostResult(HostSpec host, Status status, Duration took, List<String> notes) {}

    /** @param restart whether to forget which hosts an unfinished run has patched */
    public Patch(MasterReplacement.Setting setting, PatchOrder order, boolean restart, Ids ids) {
        this.setting = setting;
        this.order = order;
        this.attempts = () -> ids.hex(8);
        this.journal = new PatchJournal(setting.state(), order.digest(), restart, attempts);
        this.cluster = new PatchedCluster(setting, order);
    }

    /**
     * The hosts in their order, without changing anything.
     *
     * @param awaited makes the notes about the builds and jobs of a host
     */
    public List<HostResult> preview(List<HostSpec> hosts, Function<List<Node.Finishing>, List<String>> awaited) {
        Map<String, List<Node.Finishing>> running = cluster.client().nodes().finishing();
        List<HostResult> results = new ArrayList<>(earlier(hosts));
        List<HostSpec> pending = pending(hosts);
        Workloads workloads = Workloads.of(cluster.client());
        while (!pending.isEmpty()) {
            HostSpec host = next(pending);
            List<String> notes = new ArrayList<>(interruptions(host, workloads));
            cluster.obstacles(host, workloads).forEach(why -> notes.add("would wait: " + why));
            notes.addAll(awaited.apply(running.getOrDefault(cluster.address(host), List.of())));
            cluster.agent(cluster.client(), host)
                    .ifPresent(agent -> PatchedCluster.withoutRoom(cluster.client(), agent).stream()
                            .flatMap(move -> move.lines().stream().limit(1))
                            .forEach(line -> notes.add("may need --deadline: " + line)));
            results.add(new HostResult(host, Status.PENDING, Duration.ZERO, notes));
        }
        return results;
    }

    /**
     * Patches the hosts.
     *
     * @throws HostException before any change, if a host is unreachable or not of this cluster
     */
    public List<HostResult> run(List<HostSpec> hosts) {
        List<HostResult> results = new ArrayList<>(earlier(hosts));
        List<HostSpec> pending = pending(hosts);
        if (pending.stream().allMatch(host -> journal.turn(host).isEmpty())) {
            Workloads workloads = Workloads.of(cluster.client());
            pending.forEach(
                    host -> interruptions(host, workloads).forEach(text -> cluster.note(host, "warning: " + text)));
        }
        while (!pending.isEmpty()) {
            HostSpec host = next(pending);
            cluster.note(host, "host " + (results.size() + 1) + " of " + hosts.size());
            HostResult result = patch(host);
            results.add(result);
            if (result.status() == Status.FAILED) {
                pending.forEach(left -> results.add(new HostResult(left, Status.PENDING, Duration.ZERO, List.of())));
                return results;
            }
        }
        journal.finish(hosts);
        return results;
    }

    /** The hosts that this patch or an earlier one has drained and not brought back. */
    public List<HostSpec> outOfUse() {
        return setting.inventory().agents().stream()
                .filter(host -> journal.turn(host)
                        .filter(turn -> turn.stage() != PatchJournal.Stage.PATCHED)
                        .isPresent())
                .toList();
    }

    private HostResult patch(HostSpec host) {
        long begin = setting.clock().nanoTime();
        List<String> failure = List.of();
        try {
            new HostPatch(setting, order, journal, host).run(attempts);
        } catch (RolloutException | HostException e) {
            failure = String.valueOf(e.getMessage()).lines().toList();
        }
        Duration took = Duration.ofNanos(setting.clock().nanoTime() - begin);
        cluster.note(host, failure.isEmpty() ? "patched in " + Format.seconds(took) : "failed: " + failure.get(0));
        return new HostResult(host, failure.isEmpty() ? Status.PATCHED : Status.FAILED, took, failure);
    }

    private List<String> interruptions(HostSpec host, Workloads workloads) {
        List<String> all = new ArrayList<>();
        workloads
                .interrupted(cluster.address(host))
                .forEach(app -> all.add(app + " only runs here, and will be interrupted"));
        if (order.reboot() && setting.inventory().masters().equals(List.of(host))) {
            all.add("it is the only master, so the API port is down while it reboots");
        }
        return all;
    }

    private List<HostResult> earlier(List<HostSpec> hosts) {
        return hosts.stream()
                .filter(journal::isDone)
                .map(host -> new HostResult(host, Status.PATCHED_BEFORE, Duration.ZERO, List.of()))
                .toList();
    }

    private List<HostSpec> pending(List<HostSpec> hosts) {
        List<HostSpec> pending = hosts.stream()
                .filter(host -> !journal.isDone(host))
                .sorted(Comparator.comparing(
                                (HostSpec host) -> journal.turn(host).isEmpty())
                        .thenComparing(HostSpec::isMaster)
                        .thenComparing(host -> host.is(Role.PUBLIC_AGENT)))
                .toList();
        // A host whose turn has begun may be rebooting.
        check(pending.stream().filter(host -> journal.turn(host).isEmpty()).toList());
        return new ArrayList<>(pending);
    }

    /** Takes the next host from the list. The leader can change at any time, so it is looked up each time. */
    private HostSpec next(List<HostSpec> pending) {
        HostSpec first = pending.get(0);
        return pending.remove(pending.size() > 1 && journal.turn(first).isEmpty() && cluster.leads(first) ? 1 : 0);
    }

    private void check(List<HostSpec> hosts) {
        Ownership owner = Ownership.of(setting.inventory().clusterName(), setting.state());
        setting.fleet()
                .onAll(hosts, (spec, host) -> {
                    owner.checkDeployment(
                            Facts.of(host, setting.inventory(), setting.clock()).installed());
                    return true;
                })
                .forEach((spec, outcome) -> outcome.failure().ifPresent(failure -> {
                    throw new HostException(
                            failure.kind(),
                            "nothing was changed, because of " + spec.address() + ": " + failure.found(),
                            failure.remedy() + ". To leave it out, name the other hosts");
                }));
    }
}
