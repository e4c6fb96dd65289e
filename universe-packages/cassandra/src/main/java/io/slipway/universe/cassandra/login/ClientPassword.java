package io.slipway.universe.cassandra.login;

import io.slipway.runtime.web.ServiceLogin;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/** The password that the clients of this node need. Immutable. */
public final class ClientPassword {
    private static final String VARIABLE = "CASSANDRA_PASSWORD";

    private final String value;

    private ClientPassword(String value) {
        this.value = value;
    }

    /** Empty for a node without a login. A blank secret does not open the node: it lets nobody in. */
    public static Optional<ClientPassword> of(Map<String, String> environment) {
        return Optional.ofNullable(environment.get(VARIABLE)).map(String::strip).map(ClientPassword::new);
    }

    /** The line of {@code cassandra.yaml}. It names the class as text, because only the node's JVM can load it. */
    public static String setting(Map<String, String> environment) {
        return of(environment).isEmpty()
                ? ""
                : "authenticator: " + ClientPassword.class.getPackageName() + ".SecretAuthenticator\n";
    }

    public String value() {
        return value;
    }

    boolean accepts(String user, String password) {
        return !value.isEmpty() && ServiceLogin.same(value, password) && user.equals(ServiceLogin.USER);
    }

    /** @see <a href="https://www.rfc-editor.org/rfc/rfc4616#section-2">RFC 4616, the message of SASL PLAIN</a> */
    boolean accepts(byte[] message) {
        String[] parts = new String(message, StandardCharsets.UTF_8).split("\0", 3);
        return parts.length == 3 && accepts(parts[1], parts[2]);
    }
}
