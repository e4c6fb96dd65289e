package io.slipway.installer.inventory;

import io.slipway.runtime.text.ClusterDomains;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The desired cluster.
 *
 * @param clusterName also the name of the folder with the installer's state
 * @param hosts masters first, without duplicates
 * @param ipDetect shell script that prints the address by which other hosts reach a host
 * @param ipDetectFile local file with that script
 * @param archive from {@code ./slipway dist}; empty for the distribution that the installer runs from
 * @param releaseKey the public key of minisign that has to have signed every archive
 * @param javaHome of the hosts; empty for the Java in the archive, else an installed one
 * @param masterSettings additional lines for {@code master.conf}
 * @param agentSettings additional lines for {@code agent.conf}
 * @param tlsAndLogin whether the cluster is installed with TLS and a login; empty if not set
 * @param adminUser the first user of the cluster
 * @param certificate of the front door, with its key
 * @param resolvers name servers that preflight checks
 * @param names who uses the DNS servers of the cluster; empty if not set
 * @param network the settings of the container network that the file has
 * @param docker the engine to install on the agents; empty for none
 * @param buildah whether to install it on the agents
 * @param dockerRegistry the same for the program that the package {@code registry} runs
 * @param haproxy whether to install it on the {@link #edgeHosts}
 * @param postgresql whether to install the programs of that package on the agents
 * @param folder the local folder to apply after the installation
 * @param sealLogKey whether masters keep the keys of the log encrypted by systemd
 * @param mastersAddress the floating address of the front door
 */
public record Inventory(
        String clusterName,
        List<HostSpec> hosts,
        SshSettings ssh,
        Ports ports,
        Proxy proxy,
        Optional<String> ipDetect,
        Optional<String> ipDetectFile,
        Optional<String> archive,
        Optional<String> releaseKey,
        Optional<String> javaHome,
        Map<String, String> masterSettings,
        Map<String, String> agentSettings,
        Optional<Boolean> tlsAndLogin,
        String adminUser,
        Optional<Certificate> certificate,
        List<String> resolvers,
        Optional<Docker> docker,
        boolean buildah,
        boolean dockerRegistry,
        boolean haproxy,
        boolean postgresql,
        Optional<String> folder,
        Optional<Names> names,
        NetworkSettings network,
        boolean sealLogKey,
        Optional<String> mastersAddress) {
    /** The installer's service account in clusters with a login. */
    public static final String OWN_ACCOUNT = "slipway-installer";

    /** Makes defensive copies. */
    public Inventory {
        hosts = List.copyOf(hosts);
        masterSettings = Map.copyOf(masterSettings);
        agentSettings = Map.copyOf(agentSettings);
        resolvers = List.copyOf(resolvers);
    }

    /**
     * Local files with a certificate for the front door.
     *
     * @param chain PEM, leaf first
     * @param key PEM
     */
    public record Certificate(String chain, String key) {}

    /** @param insecureRegistries those that it may use without TLS */
    public record Docker(List<String> insecureRegistries) {
        /** Makes a defensive copy. */
        public Docker {
            insecureRegistries = List.copyOf(insecureRegistries);
        }
    }

    /** Who resolves the cluster's names. */
    public enum Names {
        /** All keep their own name servers. */
        NOBODY,
        /** The hosts keep their own name servers. */
        CONTAINERS,
        /** The hosts and their containers. */
        HOSTS
    }

    /** The masters. */
    public List<HostSpec> masters() {
        return hosts.stream().filter(HostSpec::isMaster).toList();
    }

    /** The hosts on which tasks run. */
    public List<HostSpec> agents() {
        return hosts.stream().filter(HostSpec::runsTasks).toList();
    }

    /** The public agents; without any, all agents. */
    public List<HostSpec> edgeHosts() {
        List<HostSpec> outside =
                hosts.stream().filter(host -> host.is(Role.PUBLIC_AGENT)).toList();
        return outside.isEmpty() ? agents() : outside;
    }

    /** The same with the script from {@link #ipDetectFile}. */
    public Inventory withIpDetect(String program) {
        return with(Optional.of(program), names, agentSettings);
    }

    /** The same with the cluster's names in containers, unless the file says who has them. */
    public Inventory withContainerNames() {
        return with(ipDetect, Optional.of(names.orElse(Names.CONTAINERS)), agentSettings);
    }

    /** Whether the hosts and their containers use the DNS servers of the cluster. */
    public boolean dns() {
        return names.equals(Optional.of(Names.HOSTS));
    }

    /** Whether at least the containers use them. */
    public boolean containerDns() {
        return names.orElse(Names.NOBODY) != Names.NOBODY;
    }

    private Inventory with(Optional<String> script, Optional<Names> users, Map<String, String> ofAgents) {
        return new Inventory(
                clusterName,
                hosts,
                ssh,
                ports,
                proxy,
                script,
                ipDetectFile,
                archive,
                releaseKey,
                javaHome,
                masterSettings,
                ofAgents,
                tlsAndLogin,
                adminUser,
                certificate,
                resolvers,
                docker,
                buildah,
                dockerRegistry,
                haproxy,
                postgresql,
                folder,
                users,
                network,
                sealLogKey,
                mastersAddress);
    }

    /**
     * The variables that make programs on a host use the proxy; none without one.
     *
     * @param direct further addresses of the cluster
     */
    public Map<String, String> proxyVariables(List<String> direct) {
        Map<String, String> variables = new TreeMap<>();
        String none = Stream.of(
                        proxy.none(),
                        ClusterDomains.NO_PROXY,
                        hosts.stream().map(HostSpec::address).toList(),
                        direct)
                .flatMap(List::stream)
                .distinct()
                .collect(Collectors.joining(","));
        Map.of("http_proxy", proxy.http(), "https_proxy", proxy.https(), "no_proxy", none)
                .forEach((name, value) -> {
                    if (proxy.isSet() && !value.isEmpty()) {
                        variables.put(name, value);
                        variables.put(name.toUpperCase(Locale.ROOT), value);
                    }
                });
        return variables;
    }
}
