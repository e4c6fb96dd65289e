package io.slipway.dns.names;

/** The data of one record. */
public sealed interface Answer {
    /** An A or AAAA record. */
    record Address(String ip) implements Answer {
        /** Whether it is an AAAA record. */
        public boolean isV6() {
            return ip.indexOf(':') >= 0;
        }
    }

    /**
     * An SRV record.
     *
     * @param target a name in the zone
     */
    record Service(String target, int port) implements Answer {}
}
