package io.slipway.topology.network.leader;

import io.slipway.runtime.text.Cidr;
import io.slipway.topology.network.plan.NetworkSettings;
import io.slipway.topology.network.plan.Peer;
import io.slipway.topology.network.plan.Share;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the log has of the network.
 *
 * @param peers by host
 * @param shares by key
 */
record NetworkState(NetworkSettings settings, Map<String, Peer> peers, Map<String, Share> shares) {
    static final NetworkState EMPTY = new NetworkState(NetworkSettings.OFF, Map.of(), Map.of());

    /** The only kind of record: what is put, and the keys of what is removed. */
    record Changed(
            NetworkSettings settings, List<Peer> peers, List<String> left, List<Share> shares, List<String> unshared) {}

    NetworkState with(NetworkSettings other) {
        return new NetworkState(other, peers, shares);
    }

    NetworkState withPeers(Stream<Peer> all) {
        return new NetworkState(settings, byKey(all, Peer::host), shares);
    }

    NetworkState withShares(Stream<Share> all) {
        return new NetworkState(settings, peers, byKey(all, Share::key));
    }

    private static <T> Map<String, T> byKey(Stream<T> all, Function<T, String> key) {
        return all.collect(Collectors.toMap(key, one -> one, (earlier, later) -> later, TreeMap::new));
    }

    /**
     * Returns the subnet for a host: the one that it has here, else the one that it still has after the masters were
     * restored, else the next after the highest. A subnet is only used again when the end of the range is reached.
     */
    Optional<Cidr> subnetFor(String host, Optional<Cidr> reported) {
        Set<Cidr> taken = peers.values().stream().map(Peer::subnet).collect(Collectors.toSet());
        long highest = taken.stream().mapToLong(Cidr::first).max().orElse(0);
        return Optional.ofNullable(peers.get(host))
                .map(Peer::subnet)
                .or(() -> reported.filter(own ->
                        !taken.contains(own) && settings.range().subnets().anyMatch(own::equals)))
                .or(() -> settings.range()
                        .subnets()
                        .filter(one -> one.first() > highest)
                        .findFirst())
                .or(() -> settings.range()
                        .subnets()
                        .filter(one -> !taken.contains(one))
                        .findFirst());
    }

    Changed changeTo(NetworkState next) {
        return new Changed(
                next.settings,
                put(peers, next.peers),
                removed(peers, next.peers),
                put(shares, next.shares),
                removed(shares, next.shares));
    }

    private static <T> List<T> put(Map<String, T> before, Map<String, T> after) {
        return after.entrySet().stream()
                .filter(one -> !one.getValue().equals(before.get(one.getKey())))
                .map(Map.Entry::getValue)
                .toList();
    }

    private static List<String> removed(Map<String, ?> before, Map<String, ?> after) {
        return before.keySet().stream().filter(key -> !after.containsKey(key)).toList();
    }

    NetworkState apply(Changed change) {
        return with(change.settings())
                .withPeers(Stream.concat(
                        peers.values().stream().filter(peer -> !change.left().contains(peer.host())),
                        change.peers().stream()))
                .withShares(Stream.concat(
                        shares.values().stream()
                                .filter(share -> !change.unshared().contains(share.key())),
                        change.shares().stream()));
    }
}
