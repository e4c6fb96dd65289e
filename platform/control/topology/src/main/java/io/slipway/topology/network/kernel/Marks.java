package io.slipway.topology.network.kernel;

import io.slipway.topology.network.plan.Party;
import io.slipway.topology.network.plan.TeamMode;
import java.util.List;

/** The bits of the marks of connections and packets. The lowest 16 are the sender's id, which VXLAN carries. */
final class Marks {
    static final int SENDER = 0xffff;
    /** On a packet: it goes to another agent's own address through the tunnel. */
    static final int DETOUR = 0x10_0000;
    /** On a packet: the kernel has made it for the tunnel. A task cannot set marks, so it cannot forge one. */
    static final int WRAPPED = 0x20_0000;
    /** The priority of a packet, in place of {@link #WRAPPED}. A task cannot set one above 6. */
    static final String CARRIED = "5357:0";

    /** On a connection: it comes from this agent or out of the tunnel, and stays among the agents. */
    static final int INSIDE = 0x100_0000;
    /** On a connection: it began while teams were closed, so each of its packets is judged. */
    static final int JUDGED = 0x200_0000;
    /** On a connection: it was open before teams were watched, and has been listed. */
    static final int LISTED = 0x400_0000;

    private Marks() {}

    static String hex(int mark) {
        return "0x" + Integer.toHexString(mark);
    }

    /** Returns the mark of a new connection that comes from the hosts' network. */
    static String plain(TeamMode mode, int sender) {
        return hex(sender | (mode == TeamMode.CLOSED ? JUDGED : 0));
    }

    /** Returns the mark of any other new connection. */
    static String inside(TeamMode mode, int sender) {
        return plain(mode, sender | INSIDE);
    }

    /** Returns all marks that a sender's connections can have. An agent that has lost its rules sends the id 0. */
    static List<String> all(TeamMode mode, int sender) {
        return sender == Party.OUTSIDE
                ? List.of(plain(mode, sender), inside(mode, sender), inside(mode, 0))
                : List.of(inside(mode, sender));
    }
}
