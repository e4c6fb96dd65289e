package io.slipway.universe.edge.haproxy;

import java.util.ArrayList;
import java.util.List;

/**
 * The rules of a frontend that find out who the client is. After them {@code src} is its address, {@code txn.proto} the
 * protocol that it has used, and {@code txn.port} the port, if a proxy has named another. Pure.
 */
final class ClientRules {
    /** The file with the networks of the trusted proxies. */
    static final String TRUSTED = "trusted.list";

    /** HAProxy has no loops. */
    private static final int PROXIES_MAX = 5;

    private ClientRules() {}

    static List<String> of(Settings.Proxies proxies, boolean http) {
        List<String> lines = new ArrayList<>();
        if (proxies.protocol()) {
            lines.add("tcp-request connection expect-proxy layer4 if { src -f " + TRUSTED + " }");
        }
        if (!http) {
            return lines;
        }
        lines.add("http-request set-var(txn.proto) ssl_fc,iif(https,http)");
        if (proxies.protocol()) { // such a proxy may end TLS, and then only tells the port
            lines.add("http-request set-var(txn.proto) str(https) if { fc_rcvd_proxy } { dst_port "
                    + proxies.httpsPort() + " }");
        }
        if (!proxies.trusted().isEmpty()) {
            fromHeaders(proxies, lines);
        }
        return lines;
    }

    /** Each proxy appends its peer to X-Forwarded-For, so the client is the last entry that is not a trusted proxy. */
    private static void fromHeaders(Settings.Proxies proxies, List<String> lines) {
        lines.add("http-request set-var(txn.proxied) bool(true) if { src -f " + TRUSTED + " }");
        lines.add("acl proxied var(txn.proxied) -m found");
        for (String protocol : List.of("http", "https")) {
            String named = " if proxied { req.hdr(x-forwarded-proto,-1) -m str -i " + protocol + " }";
            lines.add("http-request set-var(txn.proto) str(" + protocol + ")" + named);
            lines.add("http-request set-var(txn.port) int(" + (protocol.equals("http") ? 80 : proxies.httpsPort()) + ")"
                    + named);
        }
        String port = "req.hdr_val(x-forwarded-port,-1)";
        lines.add("http-request set-var(txn.port) " + port + " if proxied { " + port + " 1:65535 }");
        StringBuilder trustedSoFar = new StringBuilder("proxied");
        for (int hop = 1; hop <= PROXIES_MAX; hop++) {
            String entry = "req.hdr_ip(x-forwarded-for,-" + hop + ")";
            lines.add("http-request set-src " + entry + " if " + trustedSoFar);
            trustedSoFar.append(" { " + entry + " -f " + TRUSTED + " }");
        }
    }
}
