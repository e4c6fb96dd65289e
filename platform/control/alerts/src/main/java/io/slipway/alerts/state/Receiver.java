package io.slipway.alerts.state;

import io.slipway.http.Precondition;
import io.slipway.runtime.health.Problem;
import java.net.URI;
import java.time.Duration;
import java.util.Locale;

/**
 * Where alerts go.
 *
 * @param every the interval of heartbeats or reminders; zero for no reminders
 */
public record Receiver(String name, Type type, Address address, Route route, Duration every) {
    /** The kind of the problem that a receiver has while requests to it fail. */
    public static final String FAILING = "receiver-failing";

    /** The format of its requests. */
    public enum Type {
        WEBHOOK,
        SLACK,
        ALERTMANAGER,
        HEARTBEAT;

        /** As the API writes it. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * How it is reached. The URL and the token are secrets.
     *
     * @param token a bearer token, or empty
     * @param ca the authorities to trust as PEM; empty for those of the JVM
     */
    public record Address(String url, String token, String ca) {
        /** Only scheme, host and port. */
        @Override
        public String toString() {
            URI uri = URI.create(url);
            return uri.getScheme() + "://" + uri.getHost() + (uri.getPort() < 0 ? "" : ":" + uri.getPort());
        }
    }

    /** It has only the server of the address, because a hash of a secret would confirm guesses. */
    public String version() {
        return Precondition.versionOf(toString());
    }

    /** What is sent to it, in words. */
    public String gets() {
        return type == Type.HEARTBEAT ? "a heartbeat every " + every.toSeconds() + " s" : route.inWords();
    }

    /** Its own failure would only reach it when that is over. */
    boolean canBeTold(Problem problem) {
        return type != Type.HEARTBEAT
                && !(problem.kind().equals(FAILING) && problem.subject().equals(name));
    }
}
