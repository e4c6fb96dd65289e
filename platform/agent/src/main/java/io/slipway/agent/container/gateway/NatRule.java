package io.slipway.agent.container.gateway;

import static io.slipway.agent.container.gateway.Attributes.NONE;
import static io.slipway.agent.container.gateway.Attributes.bytesOf;

import io.slipway.runtime.text.Cidr;
import java.util.List;
import java.util.Optional;

/** The expressions of one rule of nftables. The numbers are those of {@code linux/netfilter/nf_tables.h}. Immutable. */
record NatRule(Attributes expressions) {
    static final NatRule ALWAYS = new NatRule(NONE);

    private static final int IP_HEADER = 1;
    private static final int TRANSPORT_HEADER = 2;
    private static final int PROTOCOL_AT = 9;
    private static final int SOURCE_AT = 12;
    private static final int DESTINATION_AT = 16;
    private static final int PORT_AT = 2;
    private static final int EQUAL = 0;
    private static final int LESS = 2;
    private static final int AT_MOST = 3;
    private static final int AT_LEAST = 5;
    private static final int REGISTER = 1;
    private static final int PORT_REGISTER = 2;
    private static final int RANDOM = 24;

    NatRule to(Destination destination) {
        NatRule rule = field(IP_HEADER, DESTINATION_AT, EQUAL, address(destination.address()));
        return destination.port() == 0
                ? rule
                : rule.field(IP_HEADER, PROTOCOL_AT, EQUAL, bytesOf(destination.udp() ? Flow.UDP : Flow.TCP, 1))
                        .field(TRANSPORT_HEADER, PORT_AT, EQUAL, bytesOf(destination.port(), 2));
    }

    /** Both ends are in the subnet, and neither is a stand-in. */
    NatRule betweenContainers(Subnet subnet) {
        NatRule rule = this;
        for (int end : List.of(SOURCE_AT, DESTINATION_AT)) {
            rule = rule.field(IP_HEADER, end, AT_LEAST, address(subnet.range().address(0)))
                    .field(IP_HEADER, end, LESS, address(subnet.standIns().address(0)));
        }
        return rule;
    }

    NatRule withChance(long part, long whole) {
        return and("meta", NONE.with(1, REGISTER).with(2, RANDOM))
                .compared(AT_MOST, bytesOf((int) (0xffffffffL * part / whole), Integer.BYTES));
    }

    NatRule counted() {
        return and("counter", NONE);
    }

    /** The value of its counter, in a rule that the kernel has listed. */
    Optional<Long> packets() {
        return expressions.all(1).stream()
                .filter(one -> one.get(1).text().equals("counter"))
                .map(one -> one.get(2).get(2).number())
                .findFirst();
    }

    NatRule accept() {
        Attributes verdict = NONE.with(2, NONE.with(1, 1));
        return and("immediate", NONE.with(1, 0).with(2, verdict));
    }

    NatRule changeSource(String address) {
        return load(REGISTER, address(address)).and("nat", translation(0));
    }

    /** @param port 0 keeps it */
    NatRule changeDestination(String address, int port) {
        NatRule rule = load(REGISTER, address(address));
        return port == 0
                ? rule.and("nat", translation(1))
                : rule.load(PORT_REGISTER, bytesOf(port, 2))
                        .and("nat", translation(1).with(5, PORT_REGISTER));
    }

    private static Attributes translation(int kind) {
        return NONE.with(1, kind).with(2, Netlink.IPV4).with(3, REGISTER);
    }

    private NatRule load(int register, byte[] value) {
        return and("immediate", NONE.with(1, register).with(2, NONE.with(1, value)));
    }

    private NatRule field(int header, int offset, int operator, byte[] value) {
        return and(
                        "payload",
                        NONE.with(1, REGISTER).with(2, header).with(3, offset).with(4, value.length))
                .compared(operator, value);
    }

    private NatRule compared(int operator, byte[] value) {
        return and("cmp", NONE.with(1, REGISTER).with(2, operator).with(3, NONE.with(1, value)));
    }

    private NatRule and(String name, Attributes data) {
        return new NatRule(expressions.with(1, NONE.with(1, name).with(2, data)));
    }

    private static byte[] address(String text) {
        return bytesOf((int) Cidr.of(text).first(), Integer.BYTES);
    }
}
