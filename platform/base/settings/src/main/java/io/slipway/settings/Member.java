package io.slipway.settings;

/**
 * A master as a member of the replicated log.
 *
 * @param id permanent, and never reused for another master
 * @param host where it listens for the other masters
 * @param port the same
 */
public record Member(String id, String host, int port) {
    static final String EXPECTED = "id@host:port such as m1@10.0.0.1:7071";
    private static final int PORT_MAX = 65_535;

    /**
     * Parses {@code id@host:port}.
     *
     * @throws IllegalArgumentException with what is wrong
     */
    public static Member parse(String text) {
        int at = text.indexOf('@');
        int colon = text.lastIndexOf(':');
        if (at < 1 || colon < at + 2 || !text.substring(0, at).matches("[A-Za-z0-9-]{1,64}")) {
            throw new IllegalArgumentException("'" + text + "': expected " + EXPECTED);
        }
        String port = text.substring(colon + 1);
        if (!port.matches("\\d{1,5}") || Integer.parseInt(port) < 1 || Integer.parseInt(port) > PORT_MAX) {
            throw new IllegalArgumentException("'" + port + "' of '" + text + "' is not a port from 1 to 65535");
        }
        return new Member(text.substring(0, at), text.substring(at + 1, colon), Integer.parseInt(port));
    }

    /** The address as {@code host:port}. */
    public String address() {
        return host + ":" + port;
    }
}
