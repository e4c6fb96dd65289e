package io.slipway.dns.source;

import java.net.InetAddress;
import java.util.function.Function;

/**
 * The names of virtual IPs, whose addresses depend on who asks.
 *
 * @param local for clients on this machine
 * @param remote for all others
 * @param ofGroup the short names of the client with an address; they precede the names outside the cluster
 */
public record VipNames(Names local, Names remote, Function<InetAddress, Names> ofGroup) {
    /** Without any. */
    public static final VipNames NONE = new VipNames(Names.NONE, Names.NONE);

    /** For clients that are in no group. */
    public VipNames(Names local, Names remote) {
        this(local, remote, client -> Names.NONE);
    }
}
