package io.slipway.certificates;

import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.util.List;

/** The key with which the nodes of one service know each other by TLS. */
public final class SharedKey {
    /** It outlives the service, because all nodes would have to change it at once. */
    private static final Duration VALIDITY = Duration.ofDays(50 * 365);

    private SharedKey() {}

    /** A new private key and its certificate, in one PEM text. */
    public static String create(Clock clock) {
        Authority own = Authority.shared("Slipway service", VALIDITY, clock);
        return KeyFiles.text(own.key()) + KeyFiles.text(List.of(own.certificate()));
    }
}
