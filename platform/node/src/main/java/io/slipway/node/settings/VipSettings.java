package io.slipway.node.settings;

import io.slipway.node.process.Home;
import io.slipway.runtime.config.Values;
import io.slipway.settings.CommonKeys;
import io.slipway.settings.VipKeys;
import io.slipway.vips.NodeVips;
import java.util.List;

/**
 * The settings of a node's virtual IPs.
 *
 * @param networks where labels with an address may have it
 * @param alone whether this process is the whole cluster
 */
public record VipSettings(NodeVips.Mode mode, List<String> networks, boolean alone) {
    private static final List<String> ANY = List.of("0.0.0.0/0");

    /** Those of {@code slipway up}, which leaves the firewall of a laptop alone. */
    public static final VipSettings UP = new VipSettings(NodeVips.Mode.PROXY, ANY, true);

    /** Those of a training run, which has no virtual IPs and so claims no addresses. */
    public static final VipSettings TRIAL = new VipSettings(NodeVips.Mode.PROXY, ANY, false);

    /** Copies the list. */
    public VipSettings {
        networks = List.copyOf(networks);
    }

    /** Those of an agent. */
    public static VipSettings ofAgent(Values values, ListenSettings listen) {
        NodeVips.Mode mode = NodeVips.Mode.valueOf(values.get(VipKeys.MODE).name());
        // The kernel does not send the packets of other addresses to loopback.
        boolean loopback = listen.hostname().matches("localhost|127\\.[0-9.]+|::1");
        return new VipSettings(mode == NodeVips.Mode.AUTO && loopback ? NodeVips.Mode.PROXY : mode, List.of(), false);
    }

    /** Whoever takes an address gets all nodes' connections to it, so a secured cluster has to allow that. */
    public static VipSettings ofMaster(Values values, ListenSettings listen) {
        List<String> networks = values.get(VipKeys.NETWORKS);
        return new VipSettings(
                ofAgent(values, listen).mode(),
                networks.isEmpty() && values.get(CommonKeys.TLS_FOLDER).isEmpty() ? ANY : networks,
                false);
    }

    /** @param port the node's own, which tells its rules from those of another node on this machine */
    public NodeVips.Config dataPath(Home home, int port) {
        return new NodeVips.Config(mode, home.resolve("vips.json"), "slipway_" + port, alone);
    }
}
