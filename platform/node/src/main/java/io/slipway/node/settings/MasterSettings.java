package io.slipway.node.settings;

import io.slipway.access.AuthConfig;
import io.slipway.allocator.AllocatorConfig;
import io.slipway.http.BearerToken;
import io.slipway.http.CrossOrigin;
import io.slipway.master.MasterConfig;
import io.slipway.master.agents.UnreachablePolicy;
import io.slipway.node.process.Distribution;
import io.slipway.node.process.OverloadLimits;
import io.slipway.placement.Strategy;
import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.config.Problems;
import io.slipway.runtime.config.Values;
import io.slipway.settings.MasterKeys;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of {@code slipway master}.
 *
 * @param home the folder for all data
 * @param publicUrl the front door as tasks reach it; empty for hostname and port
 * @param joinToken the shared token of agents; empty if they use certificates
 * @param membership which masters replicate the log
 * @param tls the files for TLS, if it is on
 */
public record MasterSettings(
        Path home,
        ListenSettings listen,
        Optional<String> publicUrl,
        Optional<BearerToken> joinToken,
        MembershipSettings membership,
        AuthConfig auth,
        Optional<TlsSettings> tls,
        Values values) {
    /** @throws ConfigException when settings contradict each other */
    public static MasterSettings of(Values values) {
        Problems problems = new Problems();
        ListenSettings listen = ListenSettings.of(values, MasterKeys.PORT, problems);
        MembershipSettings membership = MembershipSettings.of(values, listen, problems);
        Optional<TlsSettings> tls = TlsSettings.ofMaster(values, listen, membership, problems);
        Optional<BearerToken> token = CommonSettings.joinToken(values, tls, problems);
        AuthConfig auth = AuthSettings.of(values, listen.hostname(), token, tls, problems);
        try {
            CrossOrigin unused = CrossOrigin.of(values.get(MasterKeys.ALLOW_ORIGIN), auth.on());
        } catch (IllegalArgumentException e) {
            problems.add("allow-origin: " + e.getMessage());
        }
        problems.throwIfAny();
        return new MasterSettings(
                values.get(MasterKeys.HOME),
                listen,
                values.get(MasterKeys.PUBLIC_URL),
                token,
                membership,
                auth,
                tls,
                values);
    }

    /** The other sites whose pages may use the APIs. */
    public CrossOrigin crossOrigin() {
        return CrossOrigin.of(values.get(MasterKeys.ALLOW_ORIGIN), auth.on());
    }

    /** How the scheduler chooses between agents. */
    public Strategy placement() {
        return switch (values.get(MasterKeys.PLACEMENT)) {
            case SPREAD -> Strategy.SPREAD;
            case PACK -> Strategy.PACK;
        };
    }

    /** The cluster's Prometheus, if it has one. */
    public Optional<String> prometheusUrl() {
        return values.get(MasterKeys.PROMETHEUS_URL);
    }

    /** How long certificates of agents are valid. */
    public Duration agentCertificates() {
        return values.get(MasterKeys.AGENT_CERTIFICATES);
    }

    /** When requests and changes are refused. */
    public OverloadLimits limits() {
        return OverloadLimits.ofMaster(values);
    }

    private UnreachablePolicy.Settings unreachablePolicy() {
        UnreachablePolicy.Settings usual = UnreachablePolicy.Settings.DEFAULT;
        return new UnreachablePolicy.Settings(
                usual.stall(),
                values.get(MasterKeys.LOSS_SHARE) / 100.0,
                values.get(MasterKeys.LOSS_INTERVAL),
                values.get(MasterKeys.LOSS_SLOW),
                usual.memory());
    }

    /** @param port the port that the process listens on */
    public MasterConfig master(int port) {
        return new MasterConfig(
                values.get(MasterKeys.CLUSTER_NAME),
                listen.hostname(),
                port,
                Distribution.VERSION,
                values.get(MasterKeys.PING_INTERVAL),
                values.get(MasterKeys.MAX_PINGS),
                values.get(MasterKeys.REREGISTER_TIMEOUT),
                values.get(MasterKeys.GONE_AFTER),
                unreachablePolicy(),
                values.get(MasterKeys.HEARTBEAT_INTERVAL),
                values.get(MasterKeys.OFFER_TIMEOUT),
                AllocatorConfig.DEFAULT);
    }
}
