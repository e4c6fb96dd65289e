package io.slipway.certificates;

import io.slipway.runtime.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The certificate authority for agents, which every master has. Thread-safe. */
public final class AgentsCa {
    private final Authority authority;
    private final String cluster;
    private final Clock clock;

    private AgentsCa(Authority authority, String cluster, Clock clock) {
        this.cluster = cluster;
        this.authority = authority;
        this.clock = clock;
    }

    /**
     * Reads {@code agents-ca.pem} and {@code agents-ca.key}.
     *
     * @param cluster the id for the certificates that it issues
     * @throws CertificateException if they do not match
     * @throws java.io.UncheckedIOException if they cannot be read
     */
    public static AgentsCa load(Path folder, String cluster, Clock clock) {
        return new AgentsCa(Authority.load(folder, "agents-ca"), cluster, clock);
    }

    /**
     * Issues an agent's certificate for the key in a request. All other content of the request is ignored.
     *
     * @param hosts the names and addresses at which masters reach the agent
     * @param validity shortened if the authority itself expires earlier
     * @return the certificate and the authority's own in PEM: the content of {@code node.pem}
     */
    public String sign(CertificateRequest request, String name, List<String> hosts, Duration validity) {
        return KeyFiles.text(authority.issue(
                request.publicKey(), new Subject(Subject.Role.AGENT, cluster, name, hosts), validity, clock));
    }
}
