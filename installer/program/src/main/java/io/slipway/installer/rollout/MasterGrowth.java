package io.slipway.installer.rollout;

import io.slipway.client.Master;
import io.slipway.client.Masters;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.plan.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Adds masters to a running cluster. All new ones are started before the first gets a vote, because two masters need
 * each other: that state should last only as long as copying the state takes. It can be repeated after an interruption
 * at any time. Used by one thread.
 */
public final class MasterGrowth {
    private static final Duration CATCH_UP_LIMIT = Duration.ofMinutes(10);

    /** Masters abandon a membership change after two minutes: then it is requested again. */
    private static final Duration ASK_AGAIN = Duration.ofSeconds(150);

    private final MasterReplacement.Setting setting;
    private final List<HostSpec> fresh;

    /** @param fresh the masters of the inventory that the cluster does not have yet */
    public MasterGrowth(MasterReplacement.Setting setting, List<HostSpec> fresh) {
        this.setting = setting;
        this.fresh = List.copyOf(fresh);
    }

    /**
     * Returns when all are members and have the state. The settings of the other nodes are left to a deployment.
     *
     * @throws RolloutException if a new master does not start or join
     */
    public void run(Rollout rollout) {
        MasterHistory history = new MasterHistory(setting.state());
        if (fresh.stream().noneMatch(host -> history.joined().contains(host.address()))) {
            // Not when it continues: the majority may then depend on a new master that has to be started first.
            Masters _ = masters();
        }
        List<Node> started = new ArrayList<>();
        for (HostSpec host : fresh) {
            started.add(rollout.join(host, () -> {
                history.addJoined(host);
                history.addFormer(host, false); // for uninstall, if the host leaves cluster.yaml before this has ended
            }));
        }
        started.forEach(this::add);
    }

    private void add(Node joining) {
        String id = joining.memberId();
        AtomicLong due = new AtomicLong(setting.clock().nanoTime());
        setting.progress().accept("masters: " + joining.address() + " copies the state from the others");
        Poller.until(setting.clock(), CATCH_UP_LIMIT, "master " + joining.address() + " to join", () -> {
            Masters masters = masters();
            List<Master> members = masters.list();
            checkListed(members);
            if (members.stream().noneMatch(one -> one.id().equals(id))
                    && setting.clock().nanoTime() - due.get() >= 0) {
                masters.add(id, joining.address(), setting.inventory().ports().log(), Optional.empty());
                due.set(setting.clock().nanoTime() + ASK_AGAIN.toNanos());
                members = masters.list();
            }
            return MasterReplacement.missing(members, id, id);
        });
        setting.progress().accept("masters: " + joining.address() + " has joined");
    }

    /** An interrupted run may have added a host that was taken out of cluster.yaml since. */
    private void checkListed(List<Master> members) {
        List<String> listed = setting.inventory().masters().stream()
                .map(host -> KnownAddresses.node(setting.state(), host).memberId())
                .toList();
        for (Master member : members) {
            if (!listed.contains(member.id())) {
                throw new RolloutException("the cluster has the master " + member.id()
                        + ", which cluster.yaml lacks. List its host under masters, or run 'slipway master remove "
                        + member.id() + "'; then run the command again.");
            }
        }
    }

    private Masters masters() {
        return setting.cluster()
                .answering(setting.inventory().masters().stream()
                        .filter(host -> !fresh.contains(host))
                        .toList())
                .masters();
    }
}
