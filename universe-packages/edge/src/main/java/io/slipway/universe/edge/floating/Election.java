package io.slipway.universe.edge.floating;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Decides when an instance runs keepalived. VRRP chooses the holder, but cannot tell a free address from one that a
 * stranger has, or whose holder it does not hear. Pure; for one thread, but any may ask for the problem.
 */
final class Election {
    /** VRRP resolves two holders within a second of hearing each other. */
    private static final int RIVAL_ROUNDS = 3;

    private static final int SILENT_ROUNDS = 3;

    private final List<String> addresses;
    private final String host;

    /** Those that an instance on this host had until now, and that nobody else can have taken. */
    private List<String> inherited = List.of();

    private int rivalRounds;
    private int silentRounds;
    private volatile Optional<String> unheard = Optional.empty();

    /**
     * What an instance without keepalived does next.
     *
     * @param probed the addresses that must be free first
     * @param joins whether it then starts keepalived
     * @param admitted whether it then is, or will be, allowed to
     */
    record Entry(List<String> probed, boolean joins, boolean admitted) {}

    Election(List<String> addresses, String host) {
        this.addresses = addresses;
        this.host = host;
    }

    /** @param occupied whether another instance on this host runs keepalived for the address */
    Entry entry(boolean occupied, List<Greeting> others) {
        Optional<Greeting> holder = holder(others);
        if (occupied) {
            others.stream()
                    .filter(other -> other.host().equals(host) && other.takesPart())
                    .forEach(predecessor -> inherited = predecessor.addresses());
            return inherited.isEmpty() ? new Entry(List.of(), false, false) : new Entry(beside(inherited), false, true);
        }
        List<String> ours = holder.map(Greeting::addresses).orElse(inherited);
        boolean succeeds = !inherited.isEmpty();
        inherited = List.of();
        // A holder that does not send to this host yet would seem dead.
        boolean heard = holder.map(one -> one.peers().contains(host) && unheard.isEmpty())
                .orElse(true);
        return new Entry(beside(ours), heard, heard || succeeds);
    }

    private List<String> beside(List<String> known) {
        return addresses.stream().filter(one -> !known.contains(one)).toList();
    }

    /** Whether an instance with keepalived has to stop it. */
    boolean yields(boolean holds, boolean serves, List<Greeting> others) {
        Optional<Greeting> rival = holder(others).filter(any -> holds);
        rivalRounds = rival.isPresent() ? rivalRounds + 1 : 0;
        silentRounds = serves ? 0 : silentRounds + 1;
        if (rivalRounds >= RIVAL_ROUNDS && rival.orElseThrow().host().compareTo(host) < 0) {
            unheard = rival.map(Greeting::host);
            rivalRounds = 0;
            return true;
        }
        // Without another instance the address would be gone altogether.
        return silentRounds >= SILENT_ROUNDS
                && others.stream()
                        .anyMatch(other -> other.takesPart() && !other.host().equals(host));
    }

    private Optional<Greeting> holder(List<Greeting> others) {
        return others.stream()
                .filter(other ->
                        other.phase() == Greeting.Phase.HOLDING && !other.host().equals(host))
                .min(Comparator.comparing(Greeting::host));
    }

    /** From then on it only takes the address when nobody answers at it. */
    Optional<String> problem() {
        return unheard.map(other -> "VRRP does not get through between " + host + " and " + other
                + ", so both had the floating address " + addresses.get(0)
                + "; allow IP protocol 112 between them, then restart edge");
    }
}
