package io.slipway.universe.kafka.access;

import io.slipway.runtime.config.ConfigException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/**
 * The encryption and authentication of a service, for its nodes and for their own clients. Passwords are in no file:
 * Kafka gets them as arguments inside the process.
 *
 * <p>Users authenticate with SCRAM-SHA-512. The nodes have a user of their own, {@value #NODE}, with SCRAM-SHA-256
 * ({@link NodeLogin}); its password is derived from the administrator's first one.
 *
 * <p>While a service gets a login or TLS, each of its ports takes the old protocol and the new one.
 */
public final class Security {
    /** The first user, who may do everything. */
    public static final String ADMIN = "admin";

    /** The user of the nodes. */
    public static final String NODE = "slipway-node";

    /** Names only: these classes need Kafka, which the program that writes the settings does not have. */
    static final String TLS_CLASS = "io.slipway.universe.kafka.access.RenewableTls";

    static final String LOGIN_CLASS = "io.slipway.universe.kafka.access.NodeLogin";

    private static final String LOGIN_MODULE = "org.apache.kafka.common.security.scram.ScramLoginModule required";
    private static final String SASL = "SASL_";
    private static final int ITERATIONS = 8192;
    private static final int DERIVATIONS = 50_000;
    private static final int BITS = 256;

    private final String adminPassword;
    private final String nodePassword;
    private final boolean encrypts;
    private final String old;
    private final boolean speaksOld;

    private Security(String adminPassword, String nodePassword, boolean encrypts, String old, boolean speaksOld) {
        this.old = old;
        this.speaksOld = speaksOld;
        this.adminPassword = adminPassword;
        this.nodePassword = nodePassword;
        this.encrypts = encrypts;
    }

    /**
     * Reads the settings.
     *
     * @param environment with {@code KAFKA_ADMIN_PASSWORD} for authentication and {@code KAFKA_TLS_*} for encryption
     * @param app the id of the service's app
     * @throws ConfigException if a secret is empty
     */
    public static Security of(Map<String, String> environment, String app) {
        boolean encrypts = environment.containsKey(TlsKeys.CERTIFICATE);
        String password = environment.get("KAFKA_ADMIN_PASSWORD");
        String old = environment.getOrDefault("KAFKA_OLD_PROTOCOL", "");
        if (password == null && old.startsWith(SASL)) {
            throw new ConfigException(
                    List.of("security.keep-plain is for a service with a login; use security.keep-open"));
        }
        if (password == null) {
            return new Security("", "", encrypts, old, false);
        }
        if (password.isBlank()) {
            throw new ConfigException(List.of("the secret '" + secret(environment) + "' is empty. Change it with"
                    + " 'slipway secret create " + secret(environment) + " --generate --replace'"));
        }
        return new Security(password, derived(password, app), encrypts, old, false);
    }

    private static String secret(Map<String, String> environment) {
        return environment.getOrDefault("KAFKA_ADMIN_SECRET", "");
    }

    private static String derived(String password, String app) {
        try {
            PBEKeySpec spec = new PBEKeySpec(
                    password.toCharArray(),
                    ("slipway kafka node " + app).getBytes(StandardCharsets.UTF_8),
                    DERIVATIONS,
                    BITS);
            return HexFormat.of()
                    .formatHex(SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                            .generateSecret(spec)
                            .getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has PBKDF2WithHmacSHA256", e);
        }
    }

    /** Whether connections use TLS. */
    public boolean encrypts() {
        return encrypts;
    }

    /** Whether clients need a user and a password. */
    public boolean authenticates() {
        return !adminPassword.isEmpty();
    }

    /** Kafka's name for the protocol that clients should use. */
    public String protocol() {
        return (authenticates() ? SASL : "") + (encrypts ? "SSL" : "PLAINTEXT");
    }

    /** The protocol that is still accepted beside that one. */
    public Optional<String> oldProtocol() {
        return Optional.of(old).filter(name -> !name.isEmpty() && !name.equals(protocol()));
    }

    /** The protocol in which this node connects to others. */
    public String spoken() {
        return speaksOld ? old : protocol();
    }

    /** A copy for a node that speaks one of the protocols which it accepts. */
    public Security speaking(String protocol) {
        return new Security(adminPassword, nodePassword, encrypts, old, !protocol.equals(protocol()));
    }

    /** Those of a node. The ones for the spoken protocol come first, and have the names that other nodes look for. */
    public List<Listener> listeners() {
        List<Listener> all = new ArrayList<>(Listener.forProtocol(spoken(), ""));
        oldProtocol().ifPresent(name -> all.addAll(Listener.forProtocol(speaksOld ? protocol() : name, "_TOO")));
        return all;
    }

    private List<Listener> withLogin() {
        return listeners().stream()
                .filter(one -> one.protocol().startsWith(SASL))
                .toList();
    }

    /** Lines for {@code server.properties}, without passwords. */
    public List<String> serverProperties() {
        List<String> lines = new ArrayList<>();
        if (encrypts) {
            lines.add("ssl.engine.factory.class=" + TLS_CLASS);
        }
        if (authenticates()) {
            lines.add("sasl.mechanism.inter.broker.protocol=SCRAM-SHA-256");
            lines.add("sasl.mechanism.controller.protocol=SCRAM-SHA-256");
            for (Listener listener : withLogin()) {
                List<String> mechanisms = new ArrayList<>();
                if (listener.port() != Listener.Port.CONTROLLER) {
                    mechanisms.add("SCRAM-SHA-512");
                    lines.add(listener.prefix() + "scram-sha-512.sasl.jaas.config=" + LOGIN_MODULE + ";");
                }
                if (listener.port() != Listener.Port.NAMED) {
                    mechanisms.add("SCRAM-SHA-256");
                    lines.add(listener.prefix() + "scram-sha-256.sasl.server.callback.handler.class=" + LOGIN_CLASS);
                }
                lines.add(listener.prefix() + "sasl.enabled.mechanisms=" + String.join(",", mechanisms));
            }
            lines.add("authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer");
            lines.add(
                    "super.users=User:" + ADMIN + ";User:" + NODE + (old.equals("PLAINTEXT") ? ";User:ANONYMOUS" : ""));
        }
        return lines;
    }

    /** Arguments for Kafka's main besides the file: settings with passwords. */
    public List<String> arguments() {
        return withLogin().stream()
                .filter(listener -> listener.port() != Listener.Port.NAMED)
                .flatMap(listener ->
                        Stream.of("--override", listener.prefix() + "scram-sha-256.sasl.jaas.config=" + nodeLogin()))
                .toList();
    }

    /** Creates the administrator, for storage that was formatted without a login. */
    public UserScramCredentialUpsertion administrator() {
        return new UserScramCredentialUpsertion(
                ADMIN,
                new ScramCredentialInfo(org.apache.kafka.clients.admin.ScramMechanism.SCRAM_SHA_512, ITERATIONS),
                adminPassword);
    }

    private String nodeLogin() {
        return LOGIN_MODULE + " username=\"" + NODE + "\" password=\"" + nodePassword + "\";";
    }

    /** Arguments for the tool that formats new storage: they create the administrator. */
    public List<String> formatArguments() {
        if (!authenticates()) {
            return List.of();
        }
        byte[] salt = new byte[24];
        new SecureRandom().nextBytes(salt);
        try {
            byte[] salted =
                    new ScramFormatter(ScramMechanism.SCRAM_SHA_512).saltedPassword(adminPassword, salt, ITERATIONS);
            Base64.Encoder base64 = Base64.getEncoder();
            return List.of(
                    "--add-scram",
                    "SCRAM-SHA-512=[name=" + ADMIN + ",iterations=" + ITERATIONS + ",salt=\""
                            + base64.encodeToString(salt) + "\",saltedpassword=\"" + base64.encodeToString(salted)
                            + "\"]");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has SHA-512", e);
        }
    }

    /** Settings for this node's own clients, with its password. */
    public Map<String, String> clientSettings() {
        Map<String, String> settings = new HashMap<>();
        if (spoken().endsWith("SSL")) {
            settings.put("ssl.engine.factory.class", TLS_CLASS);
        }
        if (spoken().startsWith(SASL)) {
            settings.put("sasl.mechanism", "SCRAM-SHA-256");
            settings.put("sasl.jaas.config", nodeLogin());
        }
        if (!settings.isEmpty()) {
            settings.put("security.protocol", spoken());
        }
        return settings;
    }

    /** Identifies the nodes' password without revealing it; empty without authentication. */
    public Optional<String> fingerprint() {
        return authenticates()
                ? Optional.of(derived(nodePassword, "fingerprint").substring(0, 32))
                : Optional.empty();
    }

    /** Without passwords. */
    @Override
    public String toString() {
        return protocol();
    }
}
