package io.slipway.dns.server;

import java.util.List;
import org.xbill.DNS.Record;

/**
 * An answer without its header.
 *
 * @param own whether it is from the cluster's zone
 */
record Reply(int code, boolean own, List<Record> answer, List<Record> authority, List<Record> additional) {
    static Reply error(int code) {
        return new Reply(code, false, List.of(), List.of(), List.of());
    }
}
