package io.slipway.node.settings;

import io.slipway.dns.server.DnsConfig;
import io.slipway.runtime.config.Values;
import io.slipway.settings.CommonKeys;
import io.slipway.settings.DnsKeys;
import java.util.List;
import java.util.Optional;

/** The settings of a node's DNS server. */
public final class DnsSettings {
    private static final String LOOPBACK = "127.0.0.1";

    /** Port 53 belongs to the laptop's own resolver. */
    private static final int UP_PORT = 61_053;

    private DnsSettings() {}

    /** Empty if it is switched off. */
    public static Optional<DnsConfig> of(Values values, ListenSettings listen) {
        // Not at every address: the machine's own resolver often has one of them.
        DnsConfig config = new DnsConfig(
                List.of(isEveryAddress(listen.host()) ? listen.hostname() : listen.host(), LOOPBACK),
                values.get(DnsKeys.PORT),
                values.get(DnsKeys.UPSTREAM),
                values.get(DnsKeys.CLIENTS),
                DnsConfig.Rebinding.valueOf(values.get(DnsKeys.REBINDING).name()),
                values.get(DnsKeys.TRUSTED));
        boolean on =
                values.get(DnsKeys.ON).orElse(values.get(CommonKeys.TLS_FOLDER).isEmpty());
        return on ? Optional.of(config) : Optional.empty();
    }

    /** Those of {@code slipway up}. With {@code anyPort}, it leaves the usual port to another cluster. */
    public static DnsConfig ofUp(String host, boolean anyPort) {
        return new DnsConfig(
                List.of(isEveryAddress(host) ? LOOPBACK : host),
                anyPort ? 0 : UP_PORT,
                List.of(),
                List.of(),
                DnsConfig.Rebinding.LOCAL,
                List.of("internal", "localhost"));
    }

    private static boolean isEveryAddress(String host) {
        return host.equals("0.0.0.0") || host.equals("::");
    }
}
