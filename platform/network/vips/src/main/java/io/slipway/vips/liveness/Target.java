package io.slipway.vips.liveness;

import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Vip;

/** A port of a backend. */
public record Target(String ip, int port, boolean udp) {
    /** That of a backend of this virtual IP. */
    public static Target of(Vip vip, Backend backend) {
        return new Target(backend.ip(), backend.port(), vip.isUdp());
    }

    @Override
    public String toString() {
        return ip + ":" + port + (udp ? "/udp" : "/tcp");
    }
}
