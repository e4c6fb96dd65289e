package io.slipway.topology.network.leader;

import io.slipway.runtime.text.Cidr;
import io.slipway.topology.network.plan.NetworkSettings;
import io.slipway.topology.network.plan.TeamMode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an admin changes. All that it does not name stays.
 *
 * @param force whether to go on although connections or apps would suffer
 */
record NetworkChange(
        Optional<Boolean> containers,
        Optional<String> teams,
        Optional<String> range,
        Optional<Integer> mtu,
        Optional<Boolean> wireguard,
        @Nullable List<String> trusted,
        boolean force) {
    private static final List<Cidr> RESERVED = Stream.of(
                    "0.0.0.0/8", "11.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "224.0.0.0/3")
            .map(Cidr::parse)
            .toList();
    private static final int MTU_MIN = 1000;
    private static final int MTU_MAX = 65_000;
    private static final int TRUSTED_MAX = 64;

    /**
     * Returns the settings after it.
     *
     * @throws IllegalArgumentException with a message for users
     */
    NetworkSettings applyTo(NetworkSettings before, int usualMtu) {
        boolean on = containers.orElse(before.containers());
        NetworkSettings next = new NetworkSettings(
                on,
                teams.map(TeamMode::of).orElse(on ? before.teams() : TeamMode.OPEN),
                range.map(Cidr::parse).orElse(before.range()),
                mtu.orElse(Math.min(usualMtu, MTU_MAX)),
                wireguard.orElse(before.wireguard()),
                trusted == null
                        ? before.trusted()
                        : trusted.stream().map(Cidr::parse).distinct().toList());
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

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
