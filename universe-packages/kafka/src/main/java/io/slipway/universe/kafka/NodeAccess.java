package io.slipway.universe.kafka;

import io.slipway.client.ServiceReports;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.time.Clock;
import io.slipway.universe.discovery.operation.NodeOperation;
import io.slipway.universe.discovery.operation.OnceServing;
import io.slipway.universe.kafka.access.BrokerConnection;
import io.slipway.universe.kafka.access.CertificateRenewal;
import io.slipway.universe.kafka.access.SecretReader;
import io.slipway.universe.kafka.access.Security;
import io.slipway.universe.kafka.operation.KafkaOperations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The users and certificates of a running node. */
final class NodeAccess {
    private final Security security;
    private final SecretReader secrets;
    private final Optional<CertificateRenewal> certificates;

    private NodeAccess(Security security, SecretReader secrets, Optional<CertificateRenewal> certificates) {
        this.security = security;
        this.secrets = secrets;
        this.certificates = certificates;
    }

    /** @throws io.slipway.runtime.config.ConfigException if a secret cannot be used */
    static NodeAccess start(Map<String, String> environment, NodeSettings node) {
        Security security = Security.of(environment, node.appId());
        SecretReader secrets = SecretReader.ofTask(environment, node.appId());
        Optional<CertificateRenewal> certificates = Optional.empty();
        if (security.encrypts()) {
            CertificateRenewal renewal = CertificateRenewal.start(environment, node.host(), secrets);
            renewal.watch(System.out);
            certificates = Optional.of(renewal);
        }
        return new NodeAccess(security, secrets, certificates);
    }

    Security security() {
        return security;
    }

    NodeAccess speaking(String protocol) {
        return new NodeAccess(security.speaking(protocol), secrets, certificates);
    }

    /** Refuses also while this node speaks the old protocol. */
    NodeOperation upToDate(NodeOperation otherwise) {
        return (parameters, progress) -> {
            if (!security.spoken().equals(security.protocol())) {
                throw new IllegalStateException("it still connects to other nodes without " + security.protocol());
            }
            return otherwise.run(parameters, progress);
        };
    }

    BrokerConnection broker(NodeSettings node) {
        return broker(node.host() + ":" + node.brokerPort());
    }

    /** @param address {@code host:port} of any broker of the service */
    BrokerConnection broker(String address) {
        return new BrokerConnection(address, security.clientSettings());
    }

    /** The operations and reports about users and certificates. */
    Map<String, NodeOperation> operations(BrokerConnection broker, BooleanSupplier serves) {
        Map<String, NodeOperation> all =
                OnceServing.all(serves, KafkaOperations.ofUsers(broker, security.authenticates(), secrets));
        all.put("show-warnings", KafkaOperations.warnings(broker, this::warnings));
        all.put("show-client", (parameters, progress) -> client());
        all.put(
                "reload-certificates",
                (parameters, progress) -> certificates
                        .orElseThrow(() -> new IllegalArgumentException(
                                "this service has no certificate: it" + " lacks the option security.tls"))
                        .reload());
        return all;
    }

    private List<String> warnings() {
        return certificates
                .map(each -> CertificateRenewal.warning(
                        each.expires(), Clock.system().now()))
                .filter(warning -> !warning.isEmpty())
                .stream()
                .toList();
    }

    /** What a client has to know besides addresses and its user. */
    private String client() {
        return new ServiceReports.ClientSettings(
                        Optional.of(security.protocol()),
                        Optional.of(certificates
                                .map(CertificateRenewal::authorities)
                                .orElse("")),
                        Optional.of(certificates
                                .map(each -> each.expires().toString())
                                .orElse("")),
                        Optional.empty(),
                        Map.of())
                .json()
                .toString();
    }

    /** Arguments for Kafka's main. */
    String[] arguments(Path configuration) {
        List<String> arguments = new ArrayList<>(List.of(configuration.toString()));
        arguments.addAll(security.arguments());
        return arguments.toArray(String[]::new);
    }

    /** More arguments for the tool that formats new storage. */
    List<String> formatArguments() {
        return security.formatArguments();
    }

    /**
     * Checks that the nodes still have the password of the first start.
     *
     * @param file where its fingerprint is kept
     * @throws IllegalStateException if it has changed
     */
    void checkPassword(Path file) throws IOException {
        Optional<String> fingerprint = security.fingerprint();
        if (fingerprint.isEmpty()) {
            return;
        }
        if (Files.notExists(file)) {
            Files.createDirectories(file.toAbsolutePath().getParent());
            WholeFile.replace(file, fingerprint.get());
        } else if (!Files.readString(file).strip().equals(fingerprint.get())) {
            throw new IllegalStateException("the secret of the option security.admin-password has changed since this"
                    + " node was created, and the nodes use it to log in to each other. Restore its value;"
                    + " 'slipway service SERVICE user password admin' changes the password of the user");
        }
    }
}
