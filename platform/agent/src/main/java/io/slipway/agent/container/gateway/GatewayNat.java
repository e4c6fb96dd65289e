package io.slipway.agent.container.gateway;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Has the kernel carry a plan's forwards, by rules in the gateway's own network namespace. Clients and containers share
 * one network, so answers only come back this way if the gateway is the source. For one thread at a time; blocks.
 */
final class GatewayNat {
    private static final int NFTABLES = 10;
    private static final int BEGIN = 16;
    private static final int END = 17;
    private static final int NEW_TABLE = 0xa00;
    private static final int NEW_CHAIN = 0xa03;
    private static final int NEW_RULE = 0xa06;
    private static final int GET_RULES = 0xa07;
    private static final int DELETE_RULES = 0xa08;
    private static final int EXPRESSIONS = 4;
    private static final Attributes TABLE = Attributes.NONE.with(1, "slipway");

    private final Subnet subnet;
    private GatewayPlan applied = GatewayPlan.EMPTY;
    private boolean current;

    /** What the rules before the present ones have counted. */
    private Map<Forward, Long> earlier = Map.of();

    private enum Chain {
        PREROUTING(0, -100),
        POSTROUTING(4, 100);

        private final int hook;
        private final int priority;

        Chain(int hook, int priority) {
            this.hook = hook;
            this.priority = priority;
        }

        byte[] create() {
            return Netlink.message(
                    NEW_CHAIN,
                    Netlink.CREATE,
                    TABLE.with(3, name())
                            .with(4, Attributes.NONE.with(1, hook).with(2, priority))
                            .with(7, "nat"));
        }

        byte[] append(NatRule rule) {
            return Netlink.message(
                    NEW_RULE,
                    Netlink.CREATE | Netlink.APPEND,
                    TABLE.with(2, name()).with(EXPRESSIONS, rule.expressions()));
        }
    }

    GatewayNat(Subnet subnet) {
        this.subnet = subnet;
    }

    /** Open TCP connections stay where they are. */
    GatewayReport apply(GatewayPlan plan) {
        try {
            if (!current
                    || !plan.forwards().equals(applied.forwards())
                    || !plan.relayed().equals(applied.relayed())) {
                current = false;
                Map<Forward, Long> totals = totals();
                totals.keySet().retainAll(plan.forwards().keySet());
                Netlink.NETFILTER.send(transaction(plan));
                earlier = totals;
                applied = plan;
                moveFlows();
                current = true;
            }
            return plan.counts() ? new GatewayReport("", counts()) : GatewayReport.NONE;
        } catch (IOException e) {
            return new GatewayReport(String.valueOf(e.getMessage()), Map.of());
        }
    }

    private List<byte[]> transaction(GatewayPlan plan) {
        byte[] subsystem = Attributes.bytesOf(NFTABLES, Integer.BYTES);
        List<byte[]> messages = new ArrayList<>(List.of(
                Netlink.message(BEGIN, 0, subsystem, Attributes.NONE),
                Netlink.message(NEW_TABLE, Netlink.CREATE, TABLE),
                Chain.PREROUTING.create(),
                Chain.POSTROUTING.create(),
                Netlink.message(DELETE_RULES, 0, TABLE),
                Chain.POSTROUTING.append(
                        NatRule.ALWAYS.betweenContainers(subnet).changeSource(subnet.gateway()))));
        plan.relayed()
                .forEach(port -> messages.add(
                        Chain.PREROUTING.append(NatRule.ALWAYS.to(port).accept())));
        Map<Destination, Integer> left = new HashMap<>();
        plan.forwards().forEach((forward, weight) -> left.merge(forward.from(), weight, Integer::sum));
        for (Forward forward : plan.serving()) {
            messages.add(Chain.PREROUTING.append(NatRule.ALWAYS
                    .to(forward.from())
                    .withChance(plan.weight(forward), Objects.requireNonNull(left.get(forward.from())))
                    .counted()
                    .changeDestination(forward.container(), forward.port())));
            left.merge(forward.from(), -plan.weight(forward), Integer::sum);
        }
        messages.add(Netlink.message(END, 0, subsystem, Attributes.NONE));
        return messages;
    }

    /** A client that keeps sending datagrams would otherwise stay with a container that has gone, or with none. */
    private void moveFlows() throws IOException {
        Flow.all().stream()
                .filter(flow -> flow.canMove()
                        && subnet.standIns().contains(flow.asked().address()))
                .filter(flow -> !applied.ends(flow.asked()).contains(flow.way().container()))
                .forEach(Flow::forget);
    }

    /** Only the first packet of a connection passes the rules. */
    private Map<Forward, Long> totals() throws IOException {
        List<Long> counters = Netlink.NETFILTER.send(List.of(Netlink.message(GET_RULES, Netlink.DUMP, TABLE))).stream()
                .flatMap(rule -> new NatRule(rule.get(EXPRESSIONS)).packets().stream())
                .toList();
        List<Forward> serving = applied.serving();
        Map<Forward, Long> totals = new HashMap<>(earlier);
        for (int i = 0; i < Math.min(serving.size(), counters.size()); i++) {
            totals.merge(serving.get(i), counters.get(i), Long::sum);
        }
        return totals;
    }

    private Map<Forward, Forward.Count> counts() throws IOException {
        Map<Forward, Long> totals = totals();
        Map<Forward, Long> open = Flow.all().stream()
                .filter(Flow::isEstablished)
                .map(Flow::way)
                .collect(Collectors.groupingBy(
                        way -> applied.forwards().containsKey(way)
                                ? way
                                : new Forward(way.from().allPorts(), way.container(), 0),
                        Collectors.counting()));
        return applied.forwards().keySet().stream()
                .collect(Collectors.toMap(
                        forward -> forward,
                        forward ->
                                new Forward.Count(open.getOrDefault(forward, 0L), totals.getOrDefault(forward, 0L))));
    }
}
