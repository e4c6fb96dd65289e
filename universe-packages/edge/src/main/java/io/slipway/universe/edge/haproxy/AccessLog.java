package io.slipway.universe.edge.haproxy;

import java.util.ArrayList;
import java.util.List;

/** The rules of a frontend that write a line of JSON for each request or connection. Pure. */
final class AccessLog {
    private static final String CONNECTION = """
            "time":"%[date,utime(%Y-%m-%dT%H:%M:%SZ)]","client":"%ci","route":"%[be_name,field(1,:)]",\
            "backend":"%si:%sp","bytes":%B,"end":"%ts"\
            """;

    /**
     * Queries are left out, because they often have tokens. Texts are cut, so that a line always fits. HAProxy escapes
     * slashes, which is undone so that a search finds paths.
     */
    private static final String REQUEST = """
            "millis":%Ta,"status":%ST,"scheme":"%[var(txn.proto)]","method":"%[capture.req.method,bytes(0,20),json]",\
            "host":"%[var(txn.log_host),json]","path":"%[var(txn.log_path),json,regsub(./,/,g)]",\
            "agent":"%[var(txn.log_agent),json,regsub(./,/,g)]"\
            """;

    private AccessLog() {}

    static List<String> rules(boolean http) {
        List<String> lines = new ArrayList<>(List.of(
                "log stdout len 8192 format raw local0 info",
                "option dontlognull",
                "log-format '{" + CONNECTION + "," + (http ? REQUEST : "\"millis\":%Tt") + "}'"));
        if (http) {
            lines.add("http-request set-var(txn.log_host) req.hdr(host),bytes(0,260)");
            lines.add("http-request set-var(txn.log_path) path,bytes(0,700)");
            lines.add("http-request set-var(txn.log_agent) req.fhdr(user-agent),bytes(0,200)");
        }
        return lines;
    }
}
