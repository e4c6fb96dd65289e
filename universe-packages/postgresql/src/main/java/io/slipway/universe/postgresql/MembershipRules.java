package io.slipway.universe.postgresql;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Decides how a node without a quorum gets into etcd, and which members have to leave it. Pure. */
final class MembershipRules {
    private MembershipRules() {}

    /** What a node does when another one has a quorum. */
    enum Step {
        /** The node has its seat, and waits for the others. */
        WAIT,
        /** The node is a learner, and asks for a vote. */
        PROMOTE,
        /** The node drops what it has stored of etcd, and joins as a learner. */
        JOIN
    }

    /**
     * @param seatedIn the etcd whose data the node has for its present address; empty if there is none
     * @param guarded whether the other node has set its watchdog, which it does not while it is alone
     */
    static Step towards(Etcd.Members members, String peerUrl, String seatedIn, boolean guarded) {
        return members.at(peerUrl)
                .filter(self -> seatedIn.equals(members.cluster()))
                .map(self -> self.learner() && (guarded || members.voters() > 1) ? Step.PROMOTE : Step.WAIT)
                .orElse(Step.JOIN);
    }

    /**
     * The members that were scaled in while they were down. A suspended service keeps all.
     *
     * @param alive the names of the nodes that have a task or a running Patroni
     */
    static List<Etcd.Member> surplus(Etcd.Members members, int instances, Set<String> alive) {
        List<String> wanted =
                IntStream.range(0, instances).mapToObj(NodeSettings::nameOf).toList();
        return members.all().stream()
                .filter(one ->
                        instances > 0 && !one.learner() && !wanted.contains(one.name()) && !alive.contains(one.name()))
                .toList();
    }
}
