package io.slipway.universe.kafka;

import io.slipway.runtime.time.Retry;
import io.slipway.universe.kafka.access.BrokerConnection;
import io.slipway.universe.kafka.access.Security;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;

/**
 * Settings that a cluster stores in its metadata at its first start and that take precedence over
 * {@code server.properties}. If users set them there, they must be changed in the cluster, too. In Kafka 4.3 this is
 * {@value #MIN_IN_SYNC}.
 */
final class ClusterSettings {
    static final String MIN_IN_SYNC = "min.insync.replicas";

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    private static final int TIMEOUT_MS = 60_000;

    private ClusterSettings() {}

    /** The value in the user's own lines of {@code server.properties}; empty if they do not set it. */
    static Optional<String> minInSync(String properties) {
        Properties parsed = new Properties();
        try {
            parsed.load(new StringReader(properties));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty(); // Kafka itself reports the problem
        }
        return Optional.ofNullable(parsed.getProperty(MIN_IN_SYNC)).map(String::strip);
    }

    /** Sets a value in the cluster as soon as the broker serves. Blocks until then. */
    static void apply(BrokerConnection broker, String name, String value) {
        ConfigResource cluster = new ConfigResource(ConfigResource.Type.BROKER, "");
        AlterConfigOp set = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        once(broker, "set " + name + " of the cluster to " + value, admin -> {
            admin.incrementalAlterConfigs(Map.of(cluster, List.of(set))).all().get();
            System.out.println(name + " of the cluster is " + value);
        });
    }

    /** Creates the first user in a cluster that has had no login so far. Blocks until the broker serves. */
    static void addAdministrator(BrokerConnection broker, Security security) {
        once(broker, "create the user " + Security.ADMIN, admin -> {
            if (!admin.describeUserScramCredentials().users().get().contains(Security.ADMIN)) {
                admin.alterUserScramCredentials(List.of(security.administrator()))
                        .all()
                        .get();
            }
        });
    }

    private interface Change {
        void make(Admin admin) throws ExecutionException, InterruptedException;
    }

    private static void once(BrokerConnection broker, String what, Change change) {
        Retry.Attempts attempts = Retry.every(RETRY_INTERVAL).start();
        do {
            try (Admin admin = broker.admin("slipway-settings", TIMEOUT_MS)) {
                change.make(admin);
                return;
            } catch (ExecutionException | KafkaException e) {
                Throwable cause = e.getCause() == null ? e : e.getCause();
                if (!(cause instanceof RetriableException)) {
                    System.err.println("cannot " + what + ": " + cause);
                    return;
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        } while (attempts.again());
    }
}
