package io.slipway.node.settings;

import io.slipway.agent.AgentConfig;
import io.slipway.agent.lending.Lender;
import io.slipway.agent.logs.forward.ForwardSettings;
import io.slipway.http.CrossOrigin;
import io.slipway.node.process.Home;
import io.slipway.node.process.Logging;
import io.slipway.placement.AcceptedRoles;
import io.slipway.resources.Attributes;
import io.slipway.resources.OfferedResources;
import io.slipway.resources.Resources;
import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.config.Problems;
import io.slipway.runtime.jdk.JavaSource;
import io.slipway.runtime.version.Build;
import io.slipway.settings.CommonKeys;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The settings of {@code slipway up}.
 *
 * @param home the folder for all data; default {@code ~/.slipway}
 * @param host the address to listen on; default {@code 127.0.0.1}, which only this machine can reach
 * @param port the front door; default 7070, 0 selects a free port
 * @param agents the number of agents, 1 to {@value #AGENTS_MAX}; if there are several, the last is public
 * @param resources what each agent offers; what is missing is a share of the machine
 * @param allowedHosts further names that the {@code Host} of a request may have
 * @param stopTasks whether tasks are stopped with the cluster; default no
 * @param logins who may use the cluster
 * @param crossOrigin the other sites whose pages may use the APIs
 * @param prometheusUrl the cluster's Prometheus, if it has one
 * @param javaSource where missing versions of Java come from; empty if they are not fetched
 * @param extraPorts further ports of the front door
 */
public record UpSettings(
        Path home,
        String host,
        int port,
        int agents,
        Optional<OfferedResources> resources,
        List<String> allowedHosts,
        boolean stopTasks,
        Logins logins,
        CrossOrigin crossOrigin,
        Optional<String> prometheusUrl,
        Optional<JavaSource> javaSource,
        List<Integer> extraPorts) {
    /** The limit up to which agents get disjoint port ranges below 31000. */
    static final int AGENTS_MAX = 20;

    /** Who may use the cluster. */
    public enum Logins {
        /** The user who has started it, without a password, and the users that the home has. */
        OWNER,
        /** The users that the home has. */
        USERS,
        /** Everybody who reaches it. */
        NONE
    }

    /** Copies the list. */
    public UpSettings {
        allowedHosts = List.copyOf(allowedHosts);
    }

    /**
     * Checks what was given.
     *
     * @throws io.slipway.runtime.config.ConfigException with every problem
     */
    public static UpSettings of(
            Path home,
            String host,
            int port,
            int agents,
            Optional<String> resources,
            List<String> allowedHosts,
            boolean stopTasks) {
        Problems problems = new Problems();
        problems.check(port >= 0 && port <= 65535, "--port " + port + ": expected 0 to 65535 (0 selects a free port)");
        problems.check(agents >= 1 && agents <= AGENTS_MAX, "--agents " + agents + ": expected 1 to " + AGENTS_MAX);
        problems.check(!host.isBlank(), "--host: expected an address or a name, such as 127.0.0.1");
        Optional<OfferedResources> parsed = Optional.empty();
        try {
            parsed = resources.map(OfferedResources::parse);
        } catch (IllegalArgumentException e) {
            problems.add("--resources: " + e.getMessage());
        }
        problems.throwIfAny();
        return new UpSettings(
                home.toAbsolutePath().normalize(),
                host,
                port,
                agents,
                parsed,
                allowedHosts,
                stopTasks,
                Logins.OWNER,
                CrossOrigin.NONE,
                Optional.empty(),
                Optional.empty(),
                List.of());
    }

    /** The same with other logins. */
    public UpSettings withLogins(Logins others) {
        return new UpSettings(
                home,
                host,
                port,
                agents,
                resources,
                allowedHosts,
                stopTasks,
                others,
                crossOrigin,
                prometheusUrl,
                javaSource,
                extraPorts);
    }

    /**
     * The same for the pages of other sites too.
     *
     * @throws ConfigException if an origin is invalid
     */
    public UpSettings withOrigins(List<String> origins) {
        try {
            return new UpSettings(
                    home,
                    host,
                    port,
                    agents,
                    resources,
                    allowedHosts,
                    stopTasks,
                    logins,
                    CrossOrigin.of(origins, logins != Logins.NONE),
                    prometheusUrl,
                    javaSource,
                    extraPorts);
        } catch (IllegalArgumentException e) {
            throw new ConfigException(List.of("--allow-origin: " + e.getMessage()));
        }
    }

    /**
     * The same with a Prometheus, or without one.
     *
     * @throws ConfigException if the URL is invalid
     */
    public UpSettings withPrometheus(Optional<String> url) {
        try {
            return new UpSettings(
                    home,
                    host,
                    port,
                    agents,
                    resources,
                    allowedHosts,
                    stopTasks,
                    logins,
                    crossOrigin,
                    url.map(CommonKeys::url),
                    javaSource,
                    extraPorts);
        } catch (IllegalArgumentException e) {
            throw new ConfigException(List.of(
                    "--prometheus-url '" + url.orElse("") + "': expected an address such as http://127.0.0.1:9090"));
        }
    }

    /**
     * The same with a source for Java runtimes.
     *
     * @throws ConfigException if it is invalid
     */
    public UpSettings withJavaSource(String source) {
        try {
            return new UpSettings(
                    home,
                    host,
                    port,
                    agents,
                    resources,
                    allowedHosts,
                    stopTasks,
                    logins,
                    crossOrigin,
                    prometheusUrl,
                    JavaSource.parse(source),
                    extraPorts);
        } catch (IllegalArgumentException e) {
            throw new ConfigException(List.of("--java-source '" + source + "': expected " + JavaSource.EXPECTED));
        }
    }

    /**
     * The same with further ports.
     *
     * @throws ConfigException if one is invalid
     */
    public UpSettings withExtraPorts(List<Integer> ports) {
        if (ports.stream().anyMatch(one -> one < 0 || one > 65535)) {
            throw new ConfigException(List.of("--extra-ports " + ports + ": expected 0 to 65535, such as 8080,5050"));
        }
        return new UpSettings(
                home,
                host,
                port,
                agents,
                resources,
                allowedHosts,
                stopTasks,
                logins,
                crossOrigin,
                prometheusUrl,
                javaSource,
                List.copyOf(ports));
    }

    /**
     * The configurations of the agents.
     *
     * @param actualPort the port that the process listens on
     */
    public List<AgentConfig> agentConfigs(Home opened, int actualPort) {
        Resources machine = MachineResources.detect(opened);
        List<AgentConfig> configs = new ArrayList<>();
        for (int index = 0; index < agents; index++) {
            configs.add(agentConfig(opened, machine, index, actualPort));
        }
        return List.copyOf(configs);
    }

    private AgentConfig agentConfig(Home opened, Resources machine, int index, int actualPort) {
        Resources offered = MachineResources.offered(machine, resources, index, agents);
        return new AgentConfig(
                opened.resolve("agents").resolve(String.valueOf(index)),
                MachineResources.address(index),
                actualPort,
                offered,
                agents == 1 && !offered.roles().contains(AcceptedRoles.PUBLIC)
                        ? Attributes.parse(AcceptedRoles.ALSO_PUBLIC + ":yes")
                        : Attributes.NONE,
                Build.own().text(),
                Logging.file(home),
                AgentConfig.Containment.DEFAULT,
                AgentConfig.DEFAULT_SANDBOX_MAX_AGE,
                AgentConfig.DEFAULT_SANDBOX_MAX_NUMBER,
                AgentConfig.Docker.DEFAULT,
                logins != Logins.NONE,
                Lender.Settings.DEFAULT,
                ForwardSettings.NONE);
    }
}
