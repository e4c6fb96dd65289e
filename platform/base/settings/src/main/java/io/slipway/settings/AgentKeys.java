package io.slipway.settings;

import io.slipway.resources.Attributes;
import io.slipway.resources.OfferedResources;
import io.slipway.runtime.config.Setting;
import io.slipway.runtime.jdk.JavaSource;
import io.slipway.runtime.pem.Pem;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The settings of {@code slipway agent}. */
public final class AgentKeys {
    public static final Setting<Path> HOME = CommonKeys.home("agent");
    public static final Setting<Integer> PORT = CommonKeys.port(5051);
    public static final Setting<List<URI>> MASTERS = Setting.of(
                    "masters",
                    "the address of a master's API port such as http://10.0.0.1:7070",
                    text -> URI.create(CommonKeys.url(text)),
                    "All masters of the cluster. The agent finds the leader.")
            .list();

    public static final Setting<Optional<Path>> JOIN_TOKEN_FILE = CommonKeys.file(
            "join-token-file",
            "a file",
            "File with the token that `slipway node token create` printed. Only its owner may"
                    + " have read access. An agent without a certificate in `tls-folder` uses the token once"
                    + " to get one, and then deletes the file.");
    public static final Setting<Optional<String>> CA_FINGERPRINT = Setting.of(
                    "ca-fingerprint",
                    "the SHA-256 of a certificate, 64 hexadecimal digits",
                    Pem::readFingerprint,
                    "Fingerprint of the cluster's root certificate, `ca.pem`. An agent without that file"
                            + " gets it from a master, and sends its token only if the fingerprint matches.")
            .optional();
    public static final Setting<Integer> TASK_PORT = Setting.number(
                    "task-port",
                    0,
                    65_535,
                    "Port on 127.0.0.1 where tasks reach the masters' API if `tls-folder` is set, each"
                            + " with its own token. 0 selects a free port.")
            .or("5052");

    public static final Setting<Optional<OfferedResources>> RESOURCES = Setting.of(
                    "resources",
                    "such as cpus:4;mem:8192;disk:20000;ports:[31000-32000]",
                    OfferedResources::parse,
                    "Resources that the agent offers. What is missing is detected: the processors, memory and disk of"
                            + " the machine, less some memory and disk, and the ports 31000 to 32000."
                            + " disk[PATH:/data]:5000 and disk[MOUNT:/mnt/a]:5000 add disks for persistent volumes.")
            .optional();
    public static final Setting<Attributes> ATTRIBUTES = Setting.of(
                    "attributes",
                    "such as rack:a;zone:1",
                    text -> text.isEmpty() ? Attributes.NONE : Attributes.parse(text),
                    "Attributes for constraints of apps. The JDKs of the machine are added as jdk.")
            .or("");
    public static final Setting<Boolean> PUBLIC = Setting.flag(
                    "public",
                    "Whether all resources are reserved for the role slave_public, as on a public agent of DC/OS.")
            .or("false");

    public static final Setting<Duration> SANDBOX_MAX_AGE = Setting.duration(
                    "sandbox-max-age", "Time after which the sandbox of an ended task is deleted.")
            .or("7d");
    public static final Setting<Integer> SANDBOX_MAX_NUMBER = Setting.number(
                    "sandbox-max-number", 0, 1_000_000, "Maximum number of sandboxes of ended tasks.")
            .or("500");
    public static final Setting<Duration> CACHE_MAX_AGE = Setting.duration(
                    "cache-max-age", "Time after which an unused fetched file is deleted.")
            .or("30d");
    public static final Setting<Integer> CACHE_MAX_SIZE = Setting.number(
                    "cache-max-size",
                    0,
                    100_000_000,
                    "Maximum size of the cache for fetched files, in MiB. If it is exceeded, or the disk"
                            + " is nearly full, the least recently used files are deleted.")
            .or("10240");

    public static final Setting<Optional<JavaSource>> JAVA_SOURCE = Setting.of(
                    "java-source",
                    JavaSource.EXPECTED,
                    JavaSource::parse,
                    "Where a version of Java comes from that a task needs and the machine lacks. A folder has"
                            + " archives of Eclipse Temurin and their `SHA256SUMS`.")
            .or(JavaSource.DEFAULT);

    public static final Setting<Boolean> CONTROL_GROUPS = Setting.flag(
                    "control-groups", "Whether control groups limit tasks, if the machine supports them.")
            .or("true");
    public static final Setting<Boolean> CAP_CPU = Setting.flag(
                    "cap-cpu", "Whether a task is limited to its cpus even if other CPUs are idle.")
            .or("false");
    public static final Setting<Boolean> ENFORCE_DISK = Setting.flag(
                    "enforce-disk", "Whether a task is stopped if it exceeds its disk or a volume, or fills the node.")
            .or("false");
    public static final Setting<Boolean> LEND = Setting.flag(
                    "lend", "Whether idle CPUs and memory are lent to revocable tasks.")
            .or("true");
    public static final Setting<Duration> LEND_AFTER = Setting.duration(
                    "lend-after", "Time for which a new task is measured before what it leaves idle is lent.")
            .or("30s");
    public static final Setting<Integer> MAX_PROCESSES = Setting.number(
                    "max-processes", 1, 4_000_000, "Maximum number of processes and threads of a task.")
            .or("10000");
    public static final Setting<String> DOCKER = Setting.of(
                    "docker",
                    "auto, none, or the path of a socket such as /var/run/docker.sock",
                    AgentKeys::engine,
                    "The socket of the Docker or Podman engine that runs container images. `auto` finds it, `none` runs"
                            + " only processes.")
            .or("auto");
    public static final Setting<Optional<Path>> DOCKER_CONFIG = CommonKeys.file(
            "docker-config",
            "a file",
            "Docker's `config.json` with the logins and credential helpers that all tasks use for registries.");
    public static final Setting<Duration> PULL_STALL = Setting.duration(
                    "pull-stall", "Time without progress after which the pull of an image fails.")
            .or("5m");
    public static final Setting<List<String>> PUBLISH_AT = Setting.of(
                    "publish-at",
                    "an IP address",
                    text -> Setting.require(text, DnsKeys.isAddress(text)),
                    "Addresses at which the host ports of containers are open; `0.0.0.0` for all."
                            + " Default: that of `hostname`, and 127.0.0.1.")
            .or("")
            .list();
    public static final Setting<Boolean> STOP_TASKS = Setting.flag(
                    "stop-tasks", "Whether stopping the agent also stops its tasks.")
            .or("false");

    /** In the order of the documentation. */
    public static final List<Setting<?>> ALL = List.of(
            CommonKeys.ROLE,
            HOME,
            CommonKeys.HOST,
            PORT,
            CommonKeys.HOSTNAME,
            CommonKeys.ALLOW_HOST,
            MASTERS,
            CommonKeys.JOIN_TOKEN,
            CommonKeys.TLS_FOLDER,
            JOIN_TOKEN_FILE,
            CA_FINGERPRINT,
            TASK_PORT,
            RESOURCES,
            ATTRIBUTES,
            PUBLIC,
            SANDBOX_MAX_AGE,
            SANDBOX_MAX_NUMBER,
            CACHE_MAX_AGE,
            CACHE_MAX_SIZE,
            JAVA_SOURCE,
            CONTROL_GROUPS,
            CAP_CPU,
            ENFORCE_DISK,
            LEND,
            LEND_AFTER,
            MAX_PROCESSES,
            DOCKER,
            DOCKER_CONFIG,
            PULL_STALL,
            DnsKeys.CONTAINERS,
            PUBLISH_AT,
            STOP_TASKS,
            LogKeys.SYSLOG,
            LogKeys.OTLP,
            LogKeys.OTLP_HEADERS,
            LogKeys.AUTHORITIES,
            DnsKeys.ON,
            DnsKeys.PORT,
            DnsKeys.UPSTREAM,
            DnsKeys.CLIENTS,
            DnsKeys.REBINDING,
            DnsKeys.TRUSTED,
            VipKeys.MODE,
            CommonKeys.MAX_REQUESTS,
            CommonKeys.MAX_REQUEST_MEMORY,
            CommonKeys.LOG_FORMAT,
            CommonKeys.LOG_LEVEL);

    private AgentKeys() {}

    /** Also accepts the form of {@code DOCKER_HOST}. */
    private static String engine(String text) {
        String socket = text.replaceFirst("^unix://", "");
        if (!socket.matches("auto|none|/.+")) {
            throw new IllegalArgumentException("engines at network addresses cannot mount this machine's sandboxes");
        }
        return socket;
    }
}
