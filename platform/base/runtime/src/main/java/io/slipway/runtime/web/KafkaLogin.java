package io.slipway.runtime.web;

import java.util.HashMap;
import java.util.Map;

/** How the programs of other packages log in at the package kafka. Pure. */
public final class KafkaLogin {
    private KafkaLogin() {}

    /** The settings of a client for the secrets that are passed on, if any: admin's password, and the authority. */
    public static Map<String, String> settings(String password, String authority) {
        Map<String, String> client = new HashMap<>();
        if (!authority.isEmpty()) {
            client.put("security.protocol", "SSL");
            client.put("ssl.truststore.type", "PEM");
            client.put("ssl.truststore.certificates", authority);
        }
        if (!password.isEmpty()) {
            client.put("security.protocol", authority.isEmpty() ? "SASL_PLAINTEXT" : "SASL_SSL");
            client.put("sasl.mechanism", "SCRAM-SHA-512");
            client.put(
                    "sasl.jaas.config",
                    "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"admin\" password=\""
                            + password.replace("\\", "\\\\").replace("\"", "\\\"") + "\";");
        }
        return client;
    }
}
