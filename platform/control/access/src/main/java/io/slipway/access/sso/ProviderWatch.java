package io.slipway.access.sso;

import io.slipway.access.users.AuthError;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tests the provider and the client's secret, which can expire while nobody logs in. Each test is a refused code in the
 * provider's log, so tests are rare until something fails. Thread-safe.
 */
final class ProviderWatch {
    private static final Duration CALM = Duration.ofHours(1);
    private static final Duration SUSPICIOUS = Duration.ofSeconds(10);

    private final Clock clock;
    private volatile long testedNanos;
    private volatile boolean suspected = true;
    private volatile @Nullable AuthError failure;

    ProviderWatch(Clock clock) {
        this.clock = clock;
        this.testedNanos = clock.nanoTime();
    }

    /** A login or the check of a user has failed at the provider. */
    void suspect() {
        suspected = true;
    }

    /** The provider has changed, or this master does not lead. */
    void forget() {
        failure = null;
        suspected = true;
    }

    /** @param test blocks, and throws if the provider does not work */
    void testIfDue(Runnable test) {
        if (clock.nanoTime() - testedNanos < (suspected ? SUSPICIOUS : CALM).toNanos()) {
            return;
        }
        suspected = false;
        try {
            test.run();
            failure = null;
        } catch (AuthError e) {
            failure = e;
            suspected = true;
        } finally {
            testedNanos = clock.nanoTime();
        }
    }

    /** Everybody sees problems of the cluster, so this one names no user. */
    List<Problem> problems(boolean userUnchecked) {
        AuthError why = failure;
        if (why == null && !userUnchecked) {
            return List.of();
        }
        String cause = why == null
                ? "the last check of a user at the identity provider has failed, so changes of that user do not arrive"
                : "nobody can log in at the identity provider, and users that it disables keep their access: "
                        + why.getMessage();
        return List.of(Problem.warning(
                        "sso-failing",
                        "sso",
                        cause,
                        why instanceof OidcClient.ClientRefused
                                ? "slipway auth sso set --client-secret-file FILE"
                                : "slipway auth sso show")
                .criticalIf(why != null));
    }
}
