package io.slipway.settings;

import io.slipway.http.BearerToken;
import io.slipway.runtime.config.Setting;
import io.slipway.runtime.config.StrayText;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The settings of masters and agents. */
public final class CommonKeys {
    private static final int TOKEN_MIN = 16;
    private static final int PORT_MAX = 65_535;
    private static final Pattern HOST_NAME = Pattern.compile("[^\\s\"'`#,;/]+");

    public static final Setting<Optional<Role>> ROLE = Setting.choice(
                    "role", Role.class, "Role that this configuration is for. A process of the other role refuses it.")
            .optional();

    public static final Setting<String> HOST = Setting.of(
                    "host",
                    "an address or a name of this machine",
                    CommonKeys::host,
                    "Address to listen on. The default allows connections from this machine only. Without"
                            + " `auth`, anyone who can reach a master controls the cluster.")
            .or("127.0.0.1");
    public static final Setting<Optional<String>> HOSTNAME = Setting.of(
                    "hostname",
                    "a name or an address",
                    CommonKeys::host,
                    "Name or address by which other machines and tasks reach this process. For an agent,"
                            + " it must be unique in the cluster. Default: the value of `host`.")
            .optional();
    public static final Setting<List<String>> ALLOW_HOST = Setting.text(
                    "allow-host",
                    "a name or an address",
                    "Additional names that requests may use for this process in their Host header.")
            .or("")
            .list();

    public static final Setting<Optional<BearerToken>> JOIN_TOKEN = Setting.of(
                    "join-token",
                    "at least " + TOKEN_MIN + " letters, digits or signs without spaces, the same on masters and agents"
                            + " (`openssl rand -hex 32` makes one)",
                    text -> new BearerToken(Setting.require(text, text.length() >= TOKEN_MIN)),
                    "Secret that admits agents. Required unless `tls-folder` is set, and ignored if it"
                            + " is. It cannot be given as an option, because other users of the machine can see"
                            + " options.")
            .optional()
            .hidden();
    public static final Setting<Optional<Path>> TLS_FOLDER = file(
            "tls-folder",
            "a folder",
            "Folder with the certificates of this node and of the cluster's authorities, see"
                    + " docs/cluster/security.md. If it is set, every port of this process uses TLS, and"
                    + " nodes authenticate each other by certificates.");

    public static final Setting<Integer> MAX_REQUESTS = Setting.number(
                    "max-requests",
                    1,
                    1_000_000,
                    "Maximum number of requests in progress. Further requests get 429 with Retry-After.")
            .or("2000");
    public static final Setting<Integer> MAX_REQUEST_MEMORY = Setting.number(
                    "max-request-memory",
                    1,
                    1_000_000,
                    "Maximum memory for request bodies, in MiB. Further requests get 429 with Retry-After.")
            .or("128");

    public static final Setting<LogFormat> LOG_FORMAT = Setting.choice(
                    "log-format", LogFormat.class, "Format of the log on stdout: text, or one JSON object per line.")
            .or("text");
    public static final Setting<LogLevel> LOG_LEVEL = Setting.choice(
                    "log-level", LogLevel.class, "Minimum level of log lines.")
            .or("info");

    /** The format of log lines. */
    public enum LogFormat {
        /** Readable text. */
        TEXT,
        /** One JSON object per line. */
        JSON
    }

    /** The minimum level of log lines. */
    public enum LogLevel {
        /** Only errors. */
        ERROR,
        /** Also warnings. */
        WARN,
        /** Also changes of state. */
        INFO,
        /** Also every request. */
        DEBUG,
        /** Everything. */
        TRACE
    }

    private CommonKeys() {}

    static Setting<Path> home(String role) {
        return Setting.of("home", "a folder", CommonKeys::homePath, "Folder for all data of this process.")
                .or("~/.slipway-" + role);
    }

    static Setting<Integer> port(int usual) {
        return Setting.number("port", 0, PORT_MAX, "Port to listen on. 0 selects a free port.")
                .or(String.valueOf(usual));
    }

    static Setting<Optional<Path>> file(String key, String expected, String meaning) {
        return Setting.of(key, expected, CommonKeys::path, meaning).optional();
    }

    private static Path path(String text) {
        return Path.of(Setting.require(text, !text.isEmpty())).toAbsolutePath().normalize();
    }

    /**
     * Refuses a new home with quotes or a comment in its name, which are probably not meant as part of it; an existing
     * home is accepted.
     */
    private static Path homePath(String text) {
        Path home = path(text.startsWith("~/") ? System.getProperty("user.home") + text.substring(1) : text);
        return Setting.require(home, StrayText.in(text).isEmpty() || Files.exists(home));
    }

    private static String host(String text) {
        return Setting.require(text, HOST_NAME.matcher(text).matches());
    }

    /** @throws IllegalArgumentException unless it is an http or https address without a query */
    public static String url(String text) {
        URI uri = URI.create(text);
        boolean http = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
        return Setting.require(text, http && uri.getHost() != null && uri.getRawQuery() == null);
    }
}
