package io.slipway.topology.network.leader;

import io.slipway.client.Network;
import io.slipway.resources.PortRange;
import io.slipway.runtime.text.Cidr;
import io.slipway.topology.network.plan.NetworkSettings;
import io.slipway.topology.network.plan.Outside;
import io.slipway.topology.network.plan.TeamMode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks and applies what an admin changes. */
record NetworkChange(Network.Update body) {
    private static final List<Cidr> RESERVED = Stream.of(
                    "0.0.0.0/8", "11.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "224.0.0.0/3")
            .map(Cidr::parse)
            .toList();
    private static final int MTU_MIN = 1000;
    private static final int MTU_MAX = 65_000;
    private static final int TRUSTED_MAX = 64;
    private static final int OPEN_MAX = 256;

    /**
     * Returns the settings after it, apart from {@link #outside}.
     *
     * @throws IllegalArgumentException with a message for users
     */
    NetworkSettings applyTo(NetworkSettings before, int usualMtu) {
        boolean on = body.containers().orElse(before.containers());
        NetworkSettings next = new NetworkSettings(
                on,
                body.teams().map(TeamMode::of).orElse(on ? before.teams() : TeamMode.OPEN),
                body.range().map(Cidr::parse).orElse(before.range()),
                body.mtu().orElse(Math.min(usualMtu, MTU_MAX)),
                body.wireguard().orElse(before.wireguard()),
                body.trusted()
                        .map(all -> all.stream().map(Cidr::parse).distinct().toList())
                        .orElse(before.trusted()),
                before.outside());
        require(
                next.range().bits() >= 10 && next.range().bits() <= 23,
                "the range " + next.range() + " must be from /10 to /23; each agent takes a /24");
        require(
                RESERVED.stream().noneMatch(next.range()::overlaps),
                "the range " + next.range() + " is reserved; expected a private one such as 10.200.0.0/14");
        require(
                next.mtu() >= MTU_MIN && next.mtu() <= MTU_MAX,
                "the MTU " + next.mtu() + " must be from " + MTU_MIN + " to " + MTU_MAX);
        require(next.trusted().size() <= TRUSTED_MAX, "there can be " + TRUSTED_MAX + " trusted networks");
        return next;
    }

    /**
     * Returns the choice for machines outside after it. A network that was off begins with a report again.
     *
     * @throws IllegalArgumentException with a message for users
     */
    Optional<Outside> outside(NetworkSettings before) {
        Outside earlier = before.outside().orElse(Outside.WATCHED);
        Outside next = new Outside(
                body.containers().orElse(before.containers())
                        ? body.ports().map(TeamMode::of).orElse(earlier.mode())
                        : Outside.WATCHED.mode(),
                body.openPorts()
                        .map(all -> all.stream()
                                .map(NetworkChange::portRange)
                                .distinct()
                                .toList())
                        .orElse(earlier.open()));
        require(next.open().size() <= OPEN_MAX, "there can be " + OPEN_MAX + " open ports or ranges of them");
        return Optional.of(next).filter(chosen -> !chosen.equals(Outside.WATCHED));
    }

    private static PortRange portRange(String text) {
        String expected = "the open port '" + text + "': expected a number from 1 to 65535, or a range as 9000-9010";
        require(text.matches("[1-9][0-9]{0,4}(-[1-9][0-9]{0,4})?"), expected);
        int first = Integer.parseInt(text.split("-", 2)[0]);
        int last = Integer.parseInt(text.substring(text.indexOf('-') + 1));
        require(first <= last && last <= Character.MAX_VALUE, expected);
        return new PortRange(first, last);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
