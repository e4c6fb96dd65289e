package io.slipway.settings;

import io.slipway.runtime.config.Setting;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The settings of {@code slipway master}. */
public final class MasterKeys {
    private static final Duration PING_MAX = Duration.ofSeconds(30);
    private static final Duration ELECTION_MIN = Duration.ofMillis(1500);
    private static final Duration ELECTION_MAX = Duration.ofSeconds(10);

    public static final Setting<Path> HOME = CommonKeys.home("master");
    public static final Setting<Integer> PORT = CommonKeys.port(7070);
    public static final Setting<Optional<String>> PUBLIC_URL = Setting.of(
                    "public-url",
                    "an address such as http://master.example:7070",
                    CommonKeys::url,
                    "URL of the API for tasks, which get it as SLIPWAY_URL. By default, tasks get the"
                            + " address of their agent, which forwards requests to a running master.")
            .optional();

    public static final Setting<List<Integer>> EXTRA_PORTS = Setting.of(
                    "extra-ports",
                    "a port",
                    text -> Integer.valueOf(
                            Setting.require(text, text.matches("\\d{1,5}") && Integer.parseInt(text) <= 65535)),
                    "Up to four more API ports, with the same logins and TLS."
                            + " `8080,5050` are those of Marathon and Mesos in DC/OS.")
            .or("")
            .list();

    /** The default of {@link #PAGE_PORT}. */
    public static final int FIRST_PAGE_PORT = 7200;

    public static final Setting<Integer> PAGE_PORT = Setting.number(
                    "page-port",
                    1024,
                    65_000,
                    "First of the ports at which browsers get the pages of teams, one for each team;"
                            + " see docs/network/service-names.md.")
            .or(String.valueOf(FIRST_PAGE_PORT));

    public static final Setting<Optional<Path>> TLS_CERTIFICATE = CommonKeys.file(
            "tls-certificate",
            "a file with certificates in PEM, the server's first",
            "Your own certificate for the API port. Clients that request one of its DNS names"
                    + " get it; others get the cluster's certificate.");
    public static final Setting<Optional<Path>> TLS_KEY = CommonKeys.file(
            "tls-key",
            "a file with a key in PKCS #8",
            "Private key of `tls-certificate`. Only its owner may have read access.");
    public static final Setting<Duration> AGENT_CERTIFICATES = Setting.duration(
                    "agent-certificate-validity",
                    "Validity of the certificates that this master issues to agents. Agents renew them"
                            + " automatically after two thirds of that time.")
            .or("90d");

    public static final Setting<String> MEMBER_ID = Setting.of(
                    "member-id",
                    "1 to 64 letters, digits and dashes",
                    text -> Setting.require(text, text.matches("[A-Za-z0-9-]{1,64}")),
                    "Id of this master in `members`. It can never be changed or given to another master.")
            .or("1");
    public static final Setting<List<Member>> MEMBERS = Setting.of(
                    "members",
                    Member.EXPECTED,
                    Member::parse,
                    "The initial masters of the cluster: 1, 3 or 5, with the same list on each. Host and"
                            + " port are where a master listens for the other masters; only they should be able to"
                            + " reach that port. By default, this master is the only one. Masters that are added"
                            + " later only need to list themselves.")
            .or("")
            .list();
    public static final Setting<Boolean> JOIN = Setting.flag(
                    "join",
                    "Whether this master, if its home is empty, waits until `slipway master add` adds it"
                            + " to a cluster, instead of starting a new one. Set it for every master that is not an"
                            + " initial one, and for an initial master that lost its disk.")
            .or("false");
    public static final Setting<Duration> ELECTION_TIMEOUT = Setting.duration(
                    "election-timeout",
                    "How long the masters wait for a silent leader before they elect another: between this time and"
                            + " twice as long. Raise it on all masters if slow machines change the leader needlessly;"
                            + " a lost leader is then replaced later.")
            .only(
                    "a time span from 1500ms to 10s",
                    time -> time.compareTo(ELECTION_MIN) >= 0 && time.compareTo(ELECTION_MAX) <= 0)
            .or("1500ms");
    public static final Setting<String> CLUSTER_ID = Setting.of(
                    "cluster-id",
                    "1 to 64 letters, digits, dots, dashes and underscores",
                    text -> Setting.require(text, text.matches("[A-Za-z0-9._-]{1,64}")),
                    "Id of the cluster. It can never be changed; masters and homes with another id are refused.")
            .or("slipway");
    public static final Setting<String> CLUSTER_NAME = Setting.text(
                    "cluster-name", "a name", "Display name of the cluster.")
            .or("slipway");

    public static final Setting<Optional<Boolean>> AUTH = Setting.flag(
                    "auth",
                    "Whether users must log in. By default, they must if `tls-folder` is set. Without a"
                            + " login, anyone who can reach the API port controls the cluster.")
            .optional();
    public static final Setting<Optional<Path>> LOG_KEY_FILE = Setting.of(
                    "log-key-file",
                    "a file (mode 0600) from 'slipway master encrypt --add-key FILE'",
                    Path::of,
                    "The keys that encrypt the log, the same on all masters. If it is not set, `log.key` in the home is"
                            + " used if it exists.")
            .optional();
    public static final Setting<Optional<Path>> INITIAL_ADMIN = Setting.of(
                    "initial-admin-file",
                    "a file (mode 0600) with one line UID:HASH, the hash bcrypt's, as 'htpasswd -nB admin' prints it;"
                            + " or UID:KEY for a service account, its public RSA key in base 64",
                    Path::of,
                    "The first admin, created if there are no users. After that the file is ignored and"
                            + " can be deleted.")
            .optional();

    public static final Setting<Duration> PING_INTERVAL = Setting.duration(
                    "ping-interval",
                    "Interval at which the master pings agents. An agent considers a master lost after 75"
                            + " s without a ping.")
            .only("a time span up to 30s such as 15s", interval -> interval.compareTo(PING_MAX) <= 0)
            .or("15s");
    public static final Setting<Integer> MAX_PINGS = Setting.number(
                    "max-pings", 1, 1000, "Number of missed pings after which an agent is unreachable.")
            .or("5");
    public static final Setting<Duration> REREGISTER_TIMEOUT = Setting.duration(
                    "reregister-timeout",
                    "How long a new leader waits for the agents and frameworks of the previous one."
                            + " Also how long a leader waits for an agent that the installer restarts.")
            .or("10m");
    public static final Setting<Duration> HEARTBEAT_INTERVAL = Setting.duration(
                    "heartbeat-interval", "Interval of heartbeats to frameworks.")
            .or("15s");
    public static final Setting<Duration> OFFER_TIMEOUT = Setting.duration(
                    "offer-timeout", "Time after which an offer that is neither used nor declined is rescinded.")
            .or("2m");
    public static final Setting<Duration> GONE_AFTER = Setting.duration(
                    "gone-after",
                    "Time after which an unreachable agent and its tasks are considered permanently lost.")
            .or("14d");
    public static final Setting<Integer> LOSS_SHARE = Setting.number(
                    "agent-loss-share",
                    1,
                    100,
                    "Maximum percentage of agents that may be declared unreachable within"
                            + " `agent-loss-interval`; always at least one agent.")
            .or("5");
    public static final Setting<Duration> LOSS_INTERVAL = Setting.duration(
                    "agent-loss-interval", "Interval for `agent-loss-share`.")
            .or("1m");
    public static final Setting<Duration> LOSS_SLOW = Setting.duration(
                    "agent-loss-slow",
                    "Interval between agents that are declared unreachable while more than half of all"
                            + " agents are silent, since the network may be the cause.")
            .or("5m");

    public static final Setting<List<String>> ALLOW_ORIGIN = Setting.text(
                    "allow-origin",
                    "a site such as https://tools.example.com",
                    "Other sites whose pages may use the APIs (CORS). They need a token of their own: cookies do not"
                            + " count. `*`, for all sites, needs `auth`.")
            .or("")
            .list();
    public static final Setting<Placement> PLACEMENT = Setting.choice(
                    "placement",
                    Placement.class,
                    "How instances are placed. spread prefers the agent with the fewest instances of the"
                            + " app, then the most free CPUs. pack prefers the agent in use with the fewest free"
                            + " CPUs, so that others stay free for large tasks. Apps with persistent volumes are"
                            + " always spread.")
            .or("spread");
    public static final Setting<Optional<String>> PROMETHEUS_URL = Setting.of(
                    "prometheus-url",
                    "an address such as http://prometheus.example:9090",
                    CommonKeys::url,
                    "The Prometheus that answers the queries of autoscaling and of release checks. Everyone who"
                            + " may change an app can read its values.")
            .optional();

    /** The default of {@link #HISTORY}. */
    public static final int HISTORY_MEGABYTES = 100;

    public static final Setting<Integer> HISTORY = Setting.number(
                    "history-megabytes",
                    0,
                    1000,
                    "Disk space for the charts of the last 24 hours. 0 switches them off.")
            .or(String.valueOf(HISTORY_MEGABYTES));

    public static final Setting<Integer> MAX_WAITING_CHANGES = Setting.number(
                    "max-waiting-changes",
                    1,
                    50_000,
                    "Maximum number of app changes that wait for the log. Further changes get 429 with"
                            + " Retry-After.")
            .or("5000");

    /** In the order of the documentation. */
    public static final List<Setting<?>> ALL = List.of(
            CommonKeys.ROLE,
            HOME,
            CommonKeys.HOST,
            PORT,
            CommonKeys.HOSTNAME,
            CommonKeys.ALLOW_HOST,
            ALLOW_ORIGIN,
            PUBLIC_URL,
            CommonKeys.JOIN_TOKEN,
            CommonKeys.TLS_FOLDER,
            TLS_CERTIFICATE,
            TLS_KEY,
            AGENT_CERTIFICATES,
            MEMBER_ID,
            MEMBERS,
            JOIN,
            ELECTION_TIMEOUT,
            CLUSTER_ID,
            CLUSTER_NAME,
            AUTH,
            INITIAL_ADMIN,
            LOG_KEY_FILE,
            PING_INTERVAL,
            MAX_PINGS,
            REREGISTER_TIMEOUT,
            HEARTBEAT_INTERVAL,
            OFFER_TIMEOUT,
            GONE_AFTER,
            LOSS_SHARE,
            LOSS_INTERVAL,
            LOSS_SLOW,
            PLACEMENT,
            PROMETHEUS_URL,
            EXTRA_PORTS,
            PAGE_PORT,
            HISTORY,
            DnsKeys.ON,
            DnsKeys.PORT,
            DnsKeys.UPSTREAM,
            DnsKeys.CLIENTS,
            DnsKeys.REBINDING,
            DnsKeys.TRUSTED,
            VipKeys.MODE,
            VipKeys.NETWORKS,
            CommonKeys.MAX_REQUESTS,
            CommonKeys.MAX_REQUEST_MEMORY,
            MAX_WAITING_CHANGES,
            CommonKeys.LOG_FORMAT,
            CommonKeys.LOG_LEVEL);

    private MasterKeys() {}
}
