package io.slipway.vips.table;

/** A port of a task behind a virtual IP. */
public record Backend(String task, String ip, int port, State state) {
    /** Whether it should get connections. */
    public enum State {
        /** It passes its checks, if it has any. */
        READY,
        /** A check has not passed yet. */
        UNCHECKED,
        /** It fails a health check. */
        UNHEALTHY,
        /** It is about to be stopped. */
        STOPPING,
        /** A release gives its version no connections. */
        STANDBY
    }

    /** Its address and port. */
    public String place() {
        return ip + ":" + port;
    }
}
