package io.slipway.node.settings;

import io.slipway.agent.AgentConfig;
import io.slipway.agent.lending.Lender;
import io.slipway.agent.logs.forward.ForwardSettings;
import io.slipway.artifacts.cache.CacheLimits;
import io.slipway.http.BearerToken;
import io.slipway.node.process.Home;
import io.slipway.node.process.Logging;
import io.slipway.node.process.OverloadLimits;
import io.slipway.resources.Resources;
import io.slipway.runtime.config.Problems;
import io.slipway.runtime.config.Values;
import io.slipway.runtime.jdk.JavaSource;
import io.slipway.runtime.version.Build;
import io.slipway.settings.AgentKeys;
import io.slipway.settings.DnsKeys;
import io.slipway.settings.LogKeys;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The settings of {@code slipway agent}.
 *
 * @param home the folder for all data
 * @param masters the front doors of the masters, at least one
 * @param joinToken the shared token with which agent and masters authenticate; empty if they use certificates
 * @param tls the files for TLS, if it is on
 */
public record AgentSettings(
        Path home,
        ListenSettings listen,
        List<URI> masters,
        Optional<BearerToken> joinToken,
        Optional<TlsSettings> tls,
        Values values) {
    /** Copies the list. */
    public AgentSettings {
        masters = List.copyOf(masters);
    }

    /** @throws ConfigException when settings contradict each other */
    public static AgentSettings of(Values values) {
        Problems problems = new Problems();
        ListenSettings listen = ListenSettings.of(values, AgentKeys.PORT, problems);
        List<URI> masters = values.get(AgentKeys.MASTERS);
        Optional<TlsSettings> tls = TlsSettings.ofAgent(values, listen, masters, problems);
        Optional<BearerToken> token = CommonSettings.joinToken(values, tls, problems);
        problems.throwIfAny();
        return new AgentSettings(values.get(AgentKeys.HOME), listen, masters, token, tls, values);
    }

    /** The file with the token that the agent exchanges for a certificate. */
    public Optional<Path> joinTokenFile() {
        return values.get(AgentKeys.JOIN_TOKEN_FILE);
    }

    /** The fingerprint of the cluster's root certificate. */
    public Optional<String> caFingerprint() {
        return values.get(AgentKeys.CA_FINGERPRINT);
    }

    /** The port of the API for tasks, with TLS. */
    public int taskPort() {
        return values.get(AgentKeys.TASK_PORT);
    }

    /** When requests are refused. */
    public OverloadLimits limits() {
        return OverloadLimits.ofAgent(values);
    }

    /** The limits of the artefact cache. */
    public CacheLimits cache() {
        return new CacheLimits(values.get(AgentKeys.CACHE_MAX_AGE), (long) values.get(AgentKeys.CACHE_MAX_SIZE) << 20);
    }

    /** Where missing versions of Java come from; empty if they are not fetched. */
    public Optional<JavaSource> javaSource() {
        return values.get(AgentKeys.JAVA_SOURCE);
    }

    /** Whether tasks are stopped with the agent. */
    public boolean stopTasks() {
        return values.get(AgentKeys.STOP_TASKS);
    }

    /**
     * The configuration of the agent itself. Without configured resources, it has those of the machine.
     *
     * @param port the port that the process listens on
     */
    public AgentConfig agent(Home home, int port) {
        Resources machine = MachineResources.detect(home);
        Resources resources =
                values.get(AgentKeys.RESOURCES).map(given -> given.on(machine)).orElse(machine);
        AgentConfig.Containment usual = AgentConfig.Containment.DEFAULT;
        return new AgentConfig(
                home.resolve("agents").resolve("0"),
                listen.hostname(),
                port,
                values.get(AgentKeys.PUBLIC) ? resources.withRole(MachineResources.PUBLIC_ROLE) : resources,
                values.get(AgentKeys.ATTRIBUTES),
                Build.own().text(),
                Logging.file(home()),
                new AgentConfig.Containment(
                        values.get(AgentKeys.CONTROL_GROUPS),
                        values.get(AgentKeys.CAP_CPU),
                        values.get(AgentKeys.MAX_PROCESSES),
                        usual.logBytes(),
                        usual.logFiles(),
                        values.get(AgentKeys.ENFORCE_DISK)),
                values.get(AgentKeys.SANDBOX_MAX_AGE),
                values.get(AgentKeys.SANDBOX_MAX_NUMBER),
                docker(),
                tls.isPresent(),
                new Lender.Settings(values.get(AgentKeys.LEND), values.get(AgentKeys.LEND_AFTER)),
                new ForwardSettings(
                        values.get(LogKeys.SYSLOG),
                        values.get(LogKeys.OTLP),
                        values.get(LogKeys.OTLP_HEADERS),
                        values.get(LogKeys.AUTHORITIES)));
    }

    private AgentConfig.Docker docker() {
        String engine = values.get(AgentKeys.DOCKER);
        return new AgentConfig.Docker(
                !engine.equals("none"),
                engine.startsWith("/") ? Path.of(engine) : null,
                values.get(AgentKeys.DOCKER_CONFIG).orElse(null),
                values.get(AgentKeys.PULL_STALL),
                values.get(DnsKeys.CONTAINERS),
                values.get(AgentKeys.PUBLISH_AT));
    }
}
