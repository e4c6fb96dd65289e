package io.slipway.dns.source;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The names of virtual IPs, whose addresses depend on who asks.
 *
 * @param local for clients on this machine
 * @param remote for all others
 */
public record VipNames(Names local, Names remote) {
    private static final Names NO_NAMES =
            name -> CompletableFuture.completedFuture(new Found(false, List.of(), Map.of()));

    /** Without any. */
    public static final VipNames NONE = new VipNames(NO_NAMES, NO_NAMES);
}
