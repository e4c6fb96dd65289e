package io.slipway.vips.liveness;

import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Vip;

/** A port of a backend. */
public record Target(String ip, int port, boolean udp) {
    /** That of a backend of this virtual IP. */
    public static Target of(Vip vip, Backend backend) {
        // Without a known port, a refusal at any port shows that the container is there.
        return new Target(backend.ip(), vip.isWhole() ? 1 : backend.port(), vip.isUdp() || vip.isWhole());
    }

    @Override
    public String toString() {
        return udp && port == 1 ? ip : ip + ":" + port + (udp ? "/udp" : "/tcp");
    }
}
