package io.slipway.access.tokens;

import io.slipway.access.users.ApiToken;
import io.slipway.access.users.CiAccounts;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.pem.Expiry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the tokens that programs will miss: those in secrets, and API tokens that are in use elsewhere. Pure.
 *
 * @param issued the API tokens of the cluster
 * @param stored the tokens of any issuer that are the values of secrets, by their paths
 */
public record ExpiringTokens(List<ApiToken> issued, Map<String, Claims> stored) {
    private static final String KIND = "token-expiring";

    /** A token counts as used for so long, and an expired one is listed for so long. */
    private static final Duration RECENT = Duration.ofDays(7);

    /** Shorter ones outside of secrets are meant to end, such as that of one build. */
    private static final Duration LASTING = Duration.ofDays(1);

    /** Only one that is in use becomes critical. */
    public List<Problem> problems(Instant now) {
        Map<String, ApiToken> byId = new HashMap<>();
        issued.forEach(token -> byId.put(token.id(), token));
        Set<String> inSecrets = stored.values().stream().map(Claims::id).collect(Collectors.toSet());
        return Stream.concat(
                        stored.entrySet().stream()
                                .map(one -> inSecret(
                                        one.getKey(),
                                        one.getValue(),
                                        Optional.ofNullable(
                                                byId.get(one.getValue().id())),
                                        now)),
                        issued.stream()
                                .filter(token -> !inSecrets.contains(token.id()))
                                .map(token -> elsewhere(token, now)))
                .flatMap(Optional::stream)
                .toList();
    }

    private static boolean isUsed(ApiToken token) {
        Instant since = Expiry.ofToken(token.created(), token.expires()).start().minus(RECENT);
        return token.used().filter(since::isBefore).isPresent();
    }

    private static String successor(ApiToken token) {
        return "slipway auth token create after-" + token.id().substring(0, 8) + " --for " + token.uid()
                + " --expires 366d";
    }

    private static Optional<Problem> inSecret(String path, Claims claims, Optional<ApiToken> own, Instant now) {
        String replace = "slipway secret create " + path + " --replace && slipway secret restart " + path;
        return Expiry.ofToken(claims.issued(), claims.expires())
                .problem(
                        KIND,
                        now,
                        "/" + path,
                        "the token in the secret " + path,
                        "; replace the secret, or remove it if nothing uses it",
                        own.map(token -> successor(token) + " | ").orElse("") + replace)
                .map(problem -> problem.withPath("/" + path)
                        .criticalIf(problem.isCritical()
                                && own.filter(ExpiringTokens::isUsed).isPresent()));
    }

    private static Optional<Problem> elsewhere(ApiToken token, Instant now) {
        if (!isUsed(token)
                || token.created().plus(LASTING).isAfter(token.expires())
                || token.expires().plus(RECENT).isBefore(now)) {
            return Optional.empty();
        }
        return Expiry.ofToken(token.created(), token.expires())
                .problem(
                        KIND,
                        now,
                        token.uid(),
                        "the API token '" + token.name() + "'",
                        ", and was last used on " + token.used().orElseThrow()
                                + "; give its program a new one, and then run 'slipway auth token revoke " + token.id()
                                + "'",
                        successor(token))
                .map(problem -> problem.withPart(token.id())
                        .withPath("/" + CiAccounts.teamOf(token.uid()).orElse("")));
    }
}
