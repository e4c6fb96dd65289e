package io.slipway.installer.inventory;

import java.util.Arrays;
import java.util.Optional;

/** The keys of {@code cluster.yaml} with their documentation. */
public enum Key {
    CLUSTER_NAME("cluster-name", "cluster_name", "letters, digits, dashes", "`slipway`", "The cluster's name."),
    MASTERS("masters", "master_list", "1, 3 or 5 hosts", "required", "The hosts of the masters."),
    MASTERS_ADDRESS(
            "masters-address",
            "",
            "a free IPv4 address in the masters' network",
            "none",
            "A [floating address](network.md#a-floating-address-for-the-masters) for users of the API port."),
    AGENTS("agents", "agent_list", "hosts", "none", "The hosts that run tasks. A master can also be an agent."),
    PUBLIC_AGENTS(
            "public-agents",
            "public_agent_list",
            "hosts",
            "none",
            "Agents whose resources are for the role `slave_public`, as on DC/OS."),
    SSH_USER("ssh-user", "ssh_user", "a user", "`root`", "User for SSH logins. Users other than root need `sudo`."),
    SSH_PORT("ssh-port", "ssh_port", "a port", "`22`", "SSH port of the hosts."),
    SSH_KEY(
            "ssh-key",
            "ssh_key_path",
            "a file",
            "the SSH agent, then `id_ed25519`, `id_ecdsa`, `id_rsa` in `~/.ssh`",
            "Private key. Its passphrase is prompted for and not stored."),
    SSH_JUMP_HOST("ssh-jump-host", "", "`user@host:port`", "none", "Jump host for all SSH connections."),
    SSH_FORWARD_AGENT(
            "ssh-forward-agent",
            "",
            "true or false",
            "`false`",
            "Whether programs on the hosts can use your SSH agent, for sites whose `sudo` requires it. Everyone who is"
                    + " root there can use it, too."),
    SSH_KNOWN_HOSTS(
            "ssh-known-hosts",
            "",
            "a file",
            "`~/.ssh/known_hosts`",
            "File with the host keys. An unknown key is refused unless `--accept-new-host-keys` is given; a changed"
                    + " key is always refused."),
    SSH_CONNECT_TIMEOUT(
            "ssh-connect-timeout", "", "a time span such as `10s`", "`10s`", "Maximum time for a connection."),
    COMMAND_TIMEOUT(
            "command-timeout",
            "process_timeout",
            "a time span; a bare number is seconds",
            "`10m`",
            "Maximum time for one step on one host."),
    PARALLEL("parallel", "", "1 to 200", "`20`", "Maximum number of hosts that are processed in parallel."),
    IP_DETECT(
            "ip-detect",
            "ip_detect",
            "a shell script",
            "the host's address in this file",
            "Runs on every host and prints the IPv4 address by which other hosts reach it."),
    IP_DETECT_FILE("ip-detect-file", "ip_detect_filename", "a file", "none", "A file with the script for `ip-detect`."),
    FRONT_DOOR_PORT("front-door-port", "", "a port", "`7070`", "Port of the masters for users and agents."),
    LOG_PORT("log-port", "", "a port", "`7071`", "Port of the masters for each other."),
    AGENT_PORT("agent-port", "", "a port", "`5051`", "Port of the agents for masters."),
    TASK_PORT(
            "task-port",
            "",
            "a port",
            "`5052`",
            "Port of the agents for their own tasks, on the loopback address, with TLS."),
    USE_PROXY("use-proxy", "use_proxy", "true or false", "`true` if a proxy is set", "`false` disables the proxies."),
    HTTP_PROXY(
            "http-proxy",
            "http_proxy",
            "a URL",
            "none",
            "Proxy for masters, agents, their tasks and Docker. Tasks do not get one with a password."),
    HTTPS_PROXY("https-proxy", "https_proxy", "a URL", "none", "The same for https."),
    NO_PROXY(
            "no-proxy",
            "no_proxy",
            "names, addresses",
            "none",
            "Hosts that are reached without the proxy. The cluster's hosts and domains and loopback are added."),
    MASTER_SETTINGS(
            "master-settings",
            "",
            "a map",
            "none",
            "More [settings](configuration.md) of the masters, such as `ping-interval: 10s`."),
    AGENT_SETTINGS("agent-settings", "", "a map", "none", "More [settings](configuration.md) of the agents."),
    TLS_AND_LOGIN(
            "tls-and-login",
            "",
            "true or false",
            "`true`",
            "`false` installs the cluster without TLS and login: everyone who can reach it has full access. This"
                    + " cannot be changed later."),
    ADMIN_USER("admin-user", "superuser_username", "a user", "`admin`", "The cluster's first user, who is an admin."),
    CERTIFICATE(
            "tls-certificate",
            "",
            "a file",
            "none",
            "Your own certificate for users of the API port, in PEM format, leaf first. Users connect to the DNS"
                    + " names in it."),
    CERTIFICATE_KEY(
            "tls-key",
            "",
            "a file",
            "none",
            "Private key of this certificate: PKCS #8 in PEM format, not encrypted, mode 0600."),
    SEAL_LOG_KEY(
            "seal-log-key",
            "",
            "true or false",
            "`false`",
            "Whether the masters keep the key of their log sealed by `systemd-creds`, with the TPM if they have one."
                    + " Needs systemd 250."),
    ARCHIVE(
            "archive",
            "",
            "a file",
            "the distribution that the installer runs from",
            "Archive from `slipway dist` to install."),
    RELEASE_KEY(
            "release-key",
            "",
            "a public key of minisign, which begins with RW",
            "none",
            "Only archives that this key has [signed](../download.md#verifying-upgrades-of-a-cluster) are installed."),
    JAVA_HOME(
            "java-home",
            "",
            "a folder on the hosts",
            "the Java in the archive, else an installed one",
            "JDK (25 or newer) for the daemons."),
    DOCKER(
            "docker",
            "",
            "true or false",
            "`false`",
            "Whether to install and start Docker on the agents, from the packages of their system, with"
                    + " `live-restore`. An existing `/etc/docker/daemon.json` is kept. `uninstall` leaves the engine."),
    INSECURE_REGISTRIES(
            "docker-insecure-registries",
            "",
            "`host:port`, or networks such as `10.0.0.0/16`",
            "none",
            "Registries that the engines of `docker: true` may use without TLS."),
    BUILDAH(
            "buildah",
            "",
            "true or false",
            "`false`",
            "Whether to install buildah and runc on the agents, from the packages of their system, so that teams can"
                    + " build images. `uninstall` leaves them."),
    DOCKER_REGISTRY(
            "docker-registry",
            "",
            "true or false",
            "`false`",
            "Whether to install this package of Debian and Ubuntu on the agents, with its service off, for a registry"
                    + " with rights by team. `uninstall` leaves it."),
    HAPROXY(
            "haproxy",
            "",
            "true or false",
            "`false`",
            "Whether to install HAProxy, keepalived and lego for edge, with their services off: on the public"
                    + " agents, or without any on all agents. `uninstall` leaves them."),
    POSTGRESQL(
            "postgresql",
            "",
            "true or false",
            "`false`",
            "Whether to install PostgreSQL, Patroni, etcd and pgBackRest on the agents, from the packages of Debian or"
                    + " Ubuntu and with their services off, for the package `postgresql`. `uninstall` leaves them."),
    FOLDER(
            "folder",
            "",
            "a folder",
            "none",
            "The [folder](../ci/apply.md) that `slipway install` applies at its end. It then takes the first backup,"
                    + " tests the receivers of alerts, and logs you in."),
    DNS(
            "dns",
            "",
            "true or false",
            "only containers, if the installer has switched `network` on",
            "Whether the hosts and their containers resolve the cluster's names."
                    + " `false` and `uninstall` restore their own resolver."),
    NETWORK(
            "network",
            "",
            "true or false",
            "`true` in a new cluster; otherwise unchanged",
            "Whether each container gets an address that works on all agents. Without it, teams and ports are open."),
    NETWORK_RANGE(
            "network-range",
            "",
            "a private network from /10 to /23",
            "`10.200.0.0/14`, or another that no host uses",
            "The addresses of containers. Each agent takes a /24."),
    NETWORK_MTU(
            "network-mtu", "", "1280 to 9000", "measured, at most 1500", "The MTU of the network between the agents."),
    NETWORK_WIREGUARD(
            "network-wireguard",
            "",
            "true or false",
            "`true` in a new cluster; otherwise unchanged",
            "Whether WireGuard encrypts the tunnel between the agents."),
    NETWORK_TEAMS(
            "network-teams",
            "",
            "open, report or closed",
            "`closed` in a new cluster with network and login; otherwise unchanged",
            "Whether connections to the tasks of another team are allowed, reported or refused."),
    NETWORK_PORTS(
            "network-ports",
            "",
            "open, report or closed",
            "`closed` in a new cluster with network; otherwise unchanged",
            "Whether connections from outside the cluster to the ports of tasks are allowed, reported or refused."),
    OPEN_PORTS(
            "open-ports",
            "",
            "ports such as 8443 or 9000-9010",
            "none",
            "Ports of all agents that machines outside may connect to, with TCP and UDP. Closed teams stay closed."),
    RESOLVERS(
            "resolvers",
            "resolvers",
            "IP addresses",
            "none",
            "Name servers that preflight queries from every host."
                    + " With `dns: true` they answer for names outside the cluster.");

    private final String text;
    private final String dcos;
    private final String expected;
    private final String defaultValue;
    private final String meaning;

    Key(String text, String dcos, String expected, String defaultValue, String meaning) {
        this.text = text;
        this.dcos = dcos;
        this.expected = expected;
        this.defaultValue = defaultValue;
        this.meaning = meaning;
    }

    /** The key in the file. */
    public String text() {
        return text;
    }

    /** The corresponding key of DC/OS's {@code config.yaml}; empty if there is none. */
    public String dcos() {
        return dcos;
    }

    /** The expected format. */
    public String expected() {
        return expected;
    }

    /** The default value. */
    public String defaultValue() {
        return defaultValue;
    }

    /** The description. */
    public String meaning() {
        return meaning;
    }

    /** Finds a key by either name. */
    static Optional<Key> named(String name) {
        return Arrays.stream(values())
                .filter(key -> key.text.equals(name) || (!key.dcos.isEmpty() && key.dcos.equals(name)))
                .findFirst();
    }
}
