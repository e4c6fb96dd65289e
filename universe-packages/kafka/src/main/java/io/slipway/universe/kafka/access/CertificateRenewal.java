package io.slipway.universe.kafka.access;

import io.slipway.runtime.config.ConfigException;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Pause;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;

/**
 * Loads the certificate of this node, and again after its secrets have changed, without a restart. It looks once an
 * hour, and when a plan asks for it. Thread-safe.
 */
public final class CertificateRenewal {
    private static final Duration INTERVAL = Duration.ofHours(1);
    private static final Duration WARN_BEFORE = Duration.ofDays(21);

    private final String host;
    private final String folder;
    private final SecretReader secrets;
    private TlsKeys keys;

    private CertificateRenewal(String host, String folder, SecretReader secrets, TlsKeys keys) {
        this.host = host;
        this.folder = folder;
        this.secrets = secrets;
        this.keys = keys;
    }

    /**
     * Loads the certificate.
     *
     * @param environment of the task, with the values of the secrets, and their folder in {@code KAFKA_TLS_SECRETS}
     * @param host clients connect to this name or address
     * @throws ConfigException if the certificate cannot be used
     */
    public static CertificateRenewal start(Map<String, String> environment, String host, SecretReader secrets) {
        TlsKeys keys = TlsKeys.of(environment);
        String folder = environment.getOrDefault("KAFKA_TLS_SECRETS", "");
        keys.check(host, folder);
        RenewableTls.use(keys);
        return new CertificateRenewal(host, folder, secrets, keys);
    }

    /** Looks for new certificates on a thread that ends with the process. */
    public void watch(PrintStream log) {
        Daemons.start("certificates", () -> {
            String last = "";
            while (!Thread.currentThread().isInterrupted()) {
                Pause.unlessInterrupted(INTERVAL);
                String result = tried();
                if (!result.equals(last)) {
                    log.println(result);
                    last = result;
                }
            }
        });
    }

    private String tried() {
        try {
            return reload();
        } catch (ConfigException | IllegalStateException e) {
            return "keeping the present certificate: " + e.getMessage();
        }
    }

    /**
     * Reads the secrets and uses them for new connections.
     *
     * @return the result for people
     * @throws ConfigException if they cannot be used; the present ones stay in use
     * @throws IllegalStateException if they cannot be read
     */
    public synchronized String reload() {
        TlsKeys found = new TlsKeys(
                secrets.read(folder + "/certificate"), secrets.read(folder + "/key"), secrets.read(folder + "/ca"));
        if (!found.equals(keys)) {
            found.check(host, folder);
            RenewableTls.use(found);
            keys = found;
        }
        return "the certificate is valid until " + found.expires();
    }

    /** The authorities that clients have to trust, in PEM. */
    public synchronized String authorities() {
        return keys.authorities();
    }

    /** When the certificate in use expires. */
    public synchronized Instant expires() {
        return keys.expires();
    }

    /** A sentence for people if a certificate expires soon; empty otherwise. */
    public static String warning(Instant expires, Instant now) {
        long days = ChronoUnit.DAYS.between(now, expires);
        return now.plus(WARN_BEFORE).isBefore(expires)
                ? ""
                : (days < 0 ? "the certificate has expired" : "the certificate expires in " + days + " days")
                        + ". Replace its secrets; the nodes load them without a restart";
    }
}
