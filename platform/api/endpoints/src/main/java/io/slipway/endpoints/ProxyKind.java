package io.slipway.endpoints;

import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.VipLabel;
import java.util.EnumSet;
import java.util.Set;

/** The ways in which requests reach tasks. */
public enum ProxyKind {
    /** {@code /service/NAME} of a master. */
    FRONT_DOOR("API port"),
    /** The virtual IPs of a node. They carry connections, and see no requests. */
    VIP("virtual IPs"),
    /** A load balancer. */
    EDGE("edge");

    private final String text;

    ProxyKind(String text) {
        this.text = text;
    }

    /** For messages. */
    public String text() {
        return text;
    }

    /** Whether it counts requests, errors and response times. */
    public boolean counts() {
        return this != VIP;
    }

    /** Those that the labels of an app or a pod ask for. */
    public static Set<ProxyKind> of(RunSpec app) {
        Set<ProxyKind> kinds = EnumSet.noneOf(ProxyKind.class);
        if (app.labels().containsKey("DCOS_SERVICE_NAME")) {
            kinds.add(FRONT_DOOR);
        }
        if (app.portRequests().stream().anyMatch(port -> !VipLabel.of(app, port).isEmpty())) {
            kinds.add(VIP);
        }
        if (app.isBalanced()) {
            kinds.add(EDGE);
        }
        return kinds;
    }

    /** Returns those too that lead to it without a label: on the container network, its short names do. */
    public static Set<ProxyKind> leadingTo(RunSpec app) {
        Set<ProxyKind> kinds = of(app);
        if (!VipLabel.wholeNames(app).isEmpty()) {
            kinds.add(VIP);
        }
        return kinds;
    }
}
