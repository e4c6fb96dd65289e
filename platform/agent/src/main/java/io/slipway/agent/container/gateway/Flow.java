package io.slipway.agent.container.gateway;

import io.slipway.runtime.text.Cidr;
import java.io.IOException;
import java.util.List;

/** A connection that the kernel tracks. The numbers are those of {@code linux/netfilter/nfnetlink_conntrack.h}. */
record Flow(Attributes entry) {
    static final int TCP = 6;
    static final int UDP = 17;

    private static final int GET = 0x101;
    private static final int DELETE = 0x102;
    private static final int ORIGINAL = 1;
    private static final int REPLY = 2;
    private static final int ADDRESSES = 1;
    private static final int PORTS = 2;
    private static final int SYN_SENT = 1;
    private static final int ESTABLISHED = 3;

    /** Those of this network namespace. Blocks. */
    static List<Flow> all() throws IOException {
        return Netlink.NETFILTER.send(List.of(Netlink.message(GET, Netlink.DUMP, Attributes.NONE))).stream()
                .map(Flow::new)
                .toList();
    }

    /** What the client has connected to. */
    Destination asked() {
        Attributes tuple = entry.get(ORIGINAL);
        return new Destination(
                Cidr.text(tuple.get(ADDRESSES).get(2).number()),
                (int) tuple.get(PORTS).get(3).number(),
                tuple.get(PORTS).get(1).number() == UDP);
    }

    /** Where that has led. */
    Forward way() {
        Attributes tuple = entry.get(REPLY);
        return new Forward(asked(), Cidr.text(tuple.get(ADDRESSES).get(1).number()), (int)
                tuple.get(PORTS).get(2).number());
    }

    boolean isEstablished() {
        return tcpState() == ESTABLISHED;
    }

    /** Whether its next packet may go to another container. */
    boolean canMove() {
        return asked().udp() || tcpState() == SYN_SENT;
    }

    private long tcpState() {
        return entry.get(4).get(1).get(1).number();
    }

    /** Makes the rules decide again about its next packet. Blocks. */
    void forget() {
        try {
            Netlink.NETFILTER.send(
                    List.of(Netlink.message(DELETE, 0, Attributes.NONE.with(ORIGINAL, entry.get(ORIGINAL)))));
        } catch (IOException e) {
            // it has ended meanwhile
        }
    }
}
