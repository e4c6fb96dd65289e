package io.slipway.installer.plan;

/** The paths on a host. */
public final class Layout {
    /** The releases. */
    public static final String OPT = "/opt/slipway";

    /** The current release. */
    public static final String CURRENT = OPT + "/current";

    /** Settings and certificates. */
    public static final String ETC = "/etc/slipway";

    /** The certificate of an agent, which it requests itself. */
    public static final String AGENT_CERTIFICATE = tls("agent") + "/node.pem";

    /** The token for that request. The agent deletes the file afterwards. */
    public static final String JOIN_TOKEN = ETC + "/join-token";

    /** The environment variables for the proxy. The URL may contain a password. */
    public static final String PROXY = ETC + "/proxy.env";

    /** The keys of the log, on masters. */
    public static final String LOG_KEY = ETC + "/log.key";

    /** The same as only systemd on that host can read them. */
    public static final String SEALED_LOG_KEY = LOG_KEY + ".sealed";

    /** The data of the daemons. */
    public static final String LIB = "/var/lib/slipway";

    private Layout() {}

    /** The certificates and the key of a daemon. */
    public static String tls(String role) {
        return ETC + "/tls/" + role;
    }

    /** The settings of a daemon. */
    public static String settings(String role) {
        return ETC + "/" + role + ".conf";
    }

    /** The name of a daemon's unit. */
    public static String unit(String role) {
        return "slipway-" + role + ".service";
    }

    /** The unit file of a daemon. */
    public static String unitFile(String role) {
        return "/etc/systemd/system/" + unit(role);
    }

    /** The folder of a release. */
    public static String release(String id) {
        return OPT + "/releases/" + id;
    }
}
