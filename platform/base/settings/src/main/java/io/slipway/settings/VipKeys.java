package io.slipway.settings;

import io.slipway.runtime.config.Setting;
import java.util.List;

/** The settings of virtual IPs. */
public final class VipKeys {
    public static final Setting<Mode> MODE = Setting.choice(
                    "vips",
                    Mode.class,
                    "What carries this node's connections to virtual IPs."
                            + " auto: nftables if that works, otherwise a proxy on loopback addresses.")
            .or("auto");

    /** Only for masters. */
    public static final Setting<List<String>> NETWORKS = Setting.of(
                    "vip-networks",
                    "an IPv4 network such as 203.0.113.0/24",
                    text -> Setting.require(DnsKeys.address(text, DnsKeys.NETWORK, 32, 0), !text.contains(":")),
                    "Networks from which apps may take addresses as virtual IPs."
                            + " Default: any, but none if `tls-folder` is set.")
            .or("")
            .list();

    /** The values of {@link #MODE}. */
    public enum Mode {
        /** What works. */
        AUTO,
        /** Rules in the kernel. */
        NFTABLES,
        /** Ports of the node's process. */
        PROXY,
        /** Nothing. */
        OFF
    }

    private VipKeys() {}
}
