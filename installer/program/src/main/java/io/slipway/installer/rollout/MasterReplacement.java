package io.slipway.installer.rollout;

import io.slipway.client.ClientException;
import io.slipway.client.Master;
import io.slipway.client.Masters;
import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.plan.Node;
import io.slipway.installer.preflight.Facts;
import io.slipway.installer.preflight.Probes;
import io.slipway.installer.state.StateFolder;
import io.slipway.installer.steps.HostSteps;
import io.slipway.installer.steps.HostVolume;
import io.slipway.installer.steps.Ownership;
import io.slipway.installer.steps.Removal;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Replaces a master of a running cluster; also by itself, with an empty disk. The new master joins, copies the state
 * from the others, and replaces the old one in the log. Then the old host is cleaned up. Each step first checks whether
 * it is already done, so the command can be repeated after an interruption at any time. Used by one thread.
 */
public final class MasterReplacement {
    /** How long a new master may take to copy the state. */
    private static final Duration CATCH_UP_LIMIT = Duration.ofMinutes(10);

    /** Masters abandon a membership change after two minutes: then it is requested again. */
    private static final Duration ASK_AGAIN = Duration.ofSeconds(150);

    private static final int REFUSED = 409;
    private static final long SILENCE_MAX_MS = 5_000;
    static final String EMPTIED = "master-emptied";

    private final Setting setting;
    private final HostSpec old;
    private final HostSpec fresh;
    private final boolean gone;
    private final MasterHistory history;

    /**
     * What it works with.
     *
     * @param inventory with the new master, and without the old one among the masters
     * @param progress gets progress messages
     */
    public record Setting(
            Fleet fleet,
            Inventory inventory,
            StateFolder state,
            Cluster cluster,
            Clock clock,
            Consumer<String> progress) {}

    /** @param gone whether the old machine is lost and must not be contacted */
    public MasterReplacement(Setting setting, HostSpec old, HostSpec fresh, boolean gone) {
        this.setting = setting;
        this.old = old;
        this.fresh = fresh;
        this.gone = gone;
        this.history = new MasterHistory(setting.state());
    }

    /** The master that is replacing itself, if this is not finished. */
    public static Optional<String> pending(StateFolder state) {
        return state.read(EMPTIED).filter(host -> !host.isEmpty());
    }

    /** Whether a master replaces itself, because its disk is lost or outdated. */
    public boolean isSelfReplacement() {
        return old.address().equals(fresh.address());
    }

    /**
     * Checks whether the replacement is possible, without changing anything.
     *
     * @throws HostException if the old host is unreachable, belongs to another cluster, or would lose volumes
     * @throws RolloutException if a master would replace itself but is needed for the majority
     */
    public void check() {
        if (isSelfReplacement() && pending(setting.state()).isEmpty()) {
            checkOthers();
        }
        if (gone || isSelfReplacement()) {
            return;
        }
        setting.fleet()
                .on(old, (spec, host) -> {
                    ownership()
                            .checkRemoval(Facts.of(host, setting.inventory(), setting.clock())
                                    .installed());
                    checkVolumes(host);
                    return true;
                })
                .failure()
                .ifPresent(failure -> {
                    boolean lost = failure.kind() == HostException.Kind.UNREACHABLE;
                    throw new HostException(
                            failure.kind(),
                            old.address() + ": " + failure.found(),
                            failure.remedy() + (lost ? "; if the machine is permanently lost, use --gone" : ""));
                });
    }

    private boolean keepsAgent() {
        return setting.inventory().hosts().stream()
                .anyMatch(host -> host.address().equals(old.address()));
    }

    /** A host that is no longer in cluster.yaml is cleared, also of an agent that it still has. */
    private void checkVolumes(Host host) {
        List<HostVolume> volumes = keepsAgent()
                ? List.of()
                : HostVolume.on(host, setting.inventory().ssh().commandTimeout());
        if (!volumes.isEmpty()) {
            throw new HostException(
                    HostException.Kind.FAILED,
                    "it is not an agent in cluster.yaml, so these volumes would be lost: "
                            + volumes.stream().map(HostVolume::text).collect(Collectors.joining(", ")),
                    "list it as an agent and run the command again;"
                            + " 'slipway install remove-node' removes the agent afterwards");
        }
    }

    /** The master's data is set aside, so the other masters need a majority without it. */
    private void checkOthers() {
        Optional<String> needed = setting.inventory().masters().size() == 1
                ? Optional.of("it is the only master")
                : MasterRestarts.needed(masters().list(), memberId(old));
        needed.ifPresent(why -> {
            throw new RolloutException("master " + old.address()
                    + " was not changed, because the others have no majority without it: " + why
                    + ". Without a majority, restore the cluster from a backup: slipway install restore FILE");
        });
    }

    private String memberId(HostSpec host) {
        return KnownAddresses.node(setting.state(), host).memberId();
    }

    private Ownership ownership() {
        return Ownership.of(setting.inventory().clusterName(), setting.state());
    }

    /** Called right before the first change: records the new master as one that joins. */
    public void begin() {
        history.addJoined(fresh);
        if (isSelfReplacement()) {
            empty();
        } else {
            history.addFormer(old, gone);
        }
    }

    /** Lets a master that replaces itself start without data. The old data is kept next to its home. */
    private void empty() {
        boolean again = pending(setting.state()).filter(old.address()::equals).isPresent();
        setting.state().write(EMPTIED, old.address());
        setting.fleet()
                .on(old, (spec, host) -> {
                    steps(host).resetMaster(!again);
                    return true;
                })
                .orThrow();
    }

    private HostSteps steps(Host host) {
        return new HostSteps(host, "", setting.inventory().ssh().commandTimeout());
    }

    /**
     * Replaces the old master in the log.
     *
     * @param joining the new one, which is running and waiting
     * @throws RolloutException if the masters refuse, or after a timeout
     */
    public void exchange(Node joining) {
        String oldAddress = KnownAddresses.of(setting.state(), old).orElse(old.address());
        String oldId = memberId(old);
        long[] asked = {Long.MIN_VALUE};
        Poller.until(
                setting.clock(), CATCH_UP_LIMIT, "master " + joining.address() + " to replace " + oldAddress, () -> {
                    List<Master> members = masters().list();
                    Optional<String> missing = missing(members, joining.memberId(), oldId);
                    long now = setting.clock().nanoTime();
                    boolean due = asked[0] == Long.MIN_VALUE || now - asked[0] > ASK_AGAIN.toNanos();
                    if (due && (missing.isPresent() || (isSelfReplacement() && asked[0] == Long.MIN_VALUE))) {
                        ask(members, joining, oldId);
                        asked[0] = now;
                        return missing(masters().list(), joining.memberId(), oldId);
                    }
                    return missing;
                });
        setting.progress().accept("masters: " + joining.address() + " has replaced " + oldAddress);
    }

    /** Queries the other masters first: the new one does not know the members until it has joined. */
    private Masters masters() {
        List<HostSpec> others = setting.inventory().masters().stream()
                .filter(one -> !one.address().equals(fresh.address()))
                .toList();
        return setting.cluster()
                .answering(others.isEmpty() ? List.of(old, fresh) : others)
                .masters();
    }

    private void ask(List<Master> members, Node joining, String oldId) {
        int port = setting.inventory().ports().log();
        boolean came = members.stream().anyMatch(one -> one.id().equals(joining.memberId()));
        setting.progress().accept("masters: " + joining.address() + " copies the state from the others");
        try {
            if (!came && (members.size() == 1 || isSelfReplacement())) {
                masters().add(joining.memberId(), joining.address(), port, Optional.empty());
                if (isSelfReplacement()) {
                    return; // after a restore the others do not know it
                }
            }
            masters().add(joining.memberId(), joining.address(), port, Optional.of(oldId));
        } catch (ClientException e) {
            if (e.status() == REFUSED) {
                throw new RolloutException("the masters refuse to replace " + old.address() + " with "
                        + joining.address() + ": " + e.getMessage());
            }
            throw e;
        }
    }

    /** What is missing; empty if the new master has joined and caught up, and the old one has left. */
    static Optional<String> missing(List<Master> members, String freshId, String oldId) {
        Optional<Master> came =
                members.stream().filter(one -> one.id().equals(freshId)).findFirst();
        if (came.isEmpty()) {
            return Optional.of("it is not a member yet");
        }
        boolean heard =
                came.get().role().equals("leader") || came.get().silentMs().orElse(Long.MAX_VALUE) < SILENCE_MAX_MS;
        if (!heard) {
            return Optional.of("it does not respond to the leader");
        }
        if (came.get().lag().orElse(0L) > 0) {
            return Optional.of("it is " + came.get().lag().orElse(0L) + " entries behind");
        }
        boolean left = freshId.equals(oldId)
                || members.stream().noneMatch(one -> one.id().equals(oldId));
        return left ? Optional.empty() : Optional.of("the old master has not left yet");
    }

    /** Masters in {@code cluster.yaml} that are not members of the log, for example after a restore. */
    public List<HostSpec> nonMembers() {
        List<String> members = masters().list().stream().map(Master::id).toList();
        return setting.inventory().masters().stream()
                .filter(host -> !members.contains(memberId(host)))
                .toList();
    }

    /** Removes the old master from its host; an agent on that host stays. */
    public void removeOld() {
        if (isSelfReplacement()) {
            setting.state().write(EMPTIED, "");
            return;
        }
        if (gone) {
            return; // recorded in the history in case the machine comes back
        }
        boolean keepsAgent = keepsAgent();
        setting.fleet()
                .on(old, (spec, host) -> {
                    if (keepsAgent) {
                        steps(host).removeMaster();
                    } else {
                        checkVolumes(host);
                        boolean there = Removal.from(
                                host, ownership(), "", setting.inventory().ssh().commandTimeout());
                        Probes.end(host, setting.inventory().clusterName());
                        setting.state().log(spec.address(), there ? "removed everything" : "nothing to remove");
                    }
                    return true;
                })
                .orThrow();
        history.removeFormer(old);
        setting.progress().accept(old.address() + "  master removed" + (keepsAgent ? ", agent kept" : ""));
    }
}
