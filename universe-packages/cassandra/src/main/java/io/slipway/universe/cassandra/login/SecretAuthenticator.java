package io.slipway.universe.cassandra.login;

import io.slipway.runtime.web.ServiceLogin;
import java.net.InetAddress;
import java.util.Map;
import java.util.Set;
import org.apache.cassandra.auth.AuthenticatedUser;
import org.apache.cassandra.auth.IAuthenticator;
import org.apache.cassandra.auth.IResource;
import org.apache.cassandra.exceptions.AuthenticationException;
import org.apache.cassandra.service.ClientState;
import org.apache.cassandra.transport.messages.AuthenticateMessage;
import org.jspecify.annotations.Nullable;

/**
 * Checks clients against the password in the task's environment. It never reads {@code system_auth}, so a login needs
 * no other node, Cassandra's default superuser cannot log in, and restores and new nodes change nothing. Cassandra
 * creates it. Thread-safe.
 */
public final class SecretAuthenticator implements IAuthenticator {
    private final ClientPassword password = ClientPassword.of(System.getenv()).orElseThrow();

    /** It may do what every client of a node without a login may. Cassandra looks up no role for an anonymous user. */
    private static final class Client extends AuthenticatedUser {
        Client() {
            super(ServiceLogin.USER);
        }

        @Override
        public boolean isAnonymous() {
            return true;
        }

        @Override
        public boolean isSuper() {
            return true;
        }
    }

    @Override
    public boolean requireAuthentication() {
        return true;
    }

    @Override
    public Set<? extends IResource> protectedResources() {
        return Set.of();
    }

    @Override
    public void validateConfiguration() {}

    @Override
    public void setup() {}

    /** Some drivers only send their password to authenticators whose names they know. */
    @Override
    public AuthenticateMessage getAuthenticateMessage(ClientState client) {
        return new AuthenticateMessage("org.apache.cassandra.auth.PasswordAuthenticator");
    }

    @Override
    public SaslNegotiator newSaslNegotiator(InetAddress client) {
        return new SaslNegotiator() {
            private boolean accepted;

            @Override
            public byte @Nullable [] evaluateResponse(byte[] message) {
                accepted = password.accepts(message);
                return null;
            }

            @Override
            public boolean isComplete() {
                return true;
            }

            @Override
            public AuthenticatedUser getAuthenticatedUser() {
                return client(accepted);
            }
        };
    }

    @Override
    public AuthenticatedUser legacyAuthenticate(Map<String, String> login) {
        return client(password.accepts(login.getOrDefault("username", ""), login.getOrDefault("password", "")));
    }

    private static AuthenticatedUser client(boolean accepted) {
        if (!accepted) {
            throw new AuthenticationException("The login is wrong; expected the user " + ServiceLogin.USER
                    + " with the password in this service's secret");
        }
        return new Client();
    }
}
