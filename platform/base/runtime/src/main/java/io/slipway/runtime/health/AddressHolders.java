package io.slipway.runtime.health;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds hosts that have the same floating address at the same time, from what they say about themselves. A holder that
 * has fallen silent is no rival of its successor. Thread-safe.
 */
public final class AddressHolders {
    /** VRRP resolves two holders sooner if they hear each other. */
    private static final Duration OVERLAP = Duration.ofSeconds(4);

    private final Duration memory;
    private final Map<String, Claim> claims = new HashMap<>();

    private record Claim(String host, String address, long firstNanos, long lastNanos) {}

    /** @param memory longer than the time between two messages of a holder */
    public AddressHolders(Duration memory) {
        this.memory = memory;
    }

    /** @param address the one that the sender has; empty for none */
    public synchronized void hear(String sender, String host, String address, long nanos) {
        forget(nanos);
        Claim before = claims.remove(sender);
        if (!address.isEmpty()) {
            long first = before != null && before.address.equals(address) ? before.firstNanos : nanos;
            claims.put(sender, new Claim(host, address, first, nanos));
        }
    }

    /** The hosts that have the address together, sorted; none while there is only one. */
    public synchronized List<String> rivals(String address, long nanos) {
        forget(nanos);
        List<Claim> all = claims.values().stream()
                .filter(claim -> claim.address.equals(address))
                .toList();
        return all.stream()
                .filter(one -> all.stream().anyMatch(other -> overlap(one, other)))
                .map(Claim::host)
                .distinct()
                .sorted()
                .toList();
    }

    private static boolean overlap(Claim one, Claim other) {
        return !one.host.equals(other.host)
                && Math.min(one.lastNanos, other.lastNanos) - Math.max(one.firstNanos, other.firstNanos)
                        >= OVERLAP.toNanos();
    }

    private void forget(long nanos) {
        claims.values().removeIf(claim -> nanos - claim.lastNanos > memory.toNanos());
    }
}
