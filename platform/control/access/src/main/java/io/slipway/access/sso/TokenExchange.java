package io.slipway.access.sso;

import io.slipway.access.policy.Permit;
import io.slipway.access.policy.PolicyState;
import io.slipway.access.policy.Power;
import io.slipway.access.teams.PreviewPaths;
import io.slipway.access.tokens.Sessions;
import io.slipway.access.tokens.Tokens;
import io.slipway.access.users.Accounts;
import io.slipway.access.users.AuthError;
import io.slipway.access.users.IdentityKeys;
import io.slipway.access.users.Trust;
import io.slipway.marathonapi.PathId;
import io.slipway.runtime.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Gives the holder of a trusted ID token a token of the trust's account. Thread-safe. */
public final class TokenExchange {

    private final Supplier<Accounts> accounts;
    private final Sessions sessions;
    private final Tokens tokens;
    private final IdTokens verifier;
    private final Executor threads;
    private final Supplier<PolicyState> policies;
    private volatile Optional<PreviewPaths> previews = Optional.empty();

    private record Match(Trust trust, String preview) {}

    /** @param threads wait for issuers */
    public TokenExchange(
            Supplier<Accounts> accounts,
            Sessions sessions,
            Tokens tokens,
            Clock clock,
            Executor threads,
            Supplier<PolicyState> policies) {
        this.accounts = accounts;
        this.sessions = sessions;
        this.tokens = tokens;
        this.verifier = new IdTokens(clock);
        this.threads = threads;
        this.policies = policies;
    }

    /** Sets where previews come from. Their component starts later. */
    public void follow(PreviewPaths paths) {
        previews = Optional.of(paths);
    }

    /**
     * Fails with {@link AuthError}.
     *
     * @param name of the trust; needed if several match
     * @param preview limits the new token to this path
     */
    public CompletableFuture<Sessions.Issued> exchange(String token, Optional<String> name, Optional<String> preview) {
        return CompletableFuture.supplyAsync(() -> narrowed(match(token, name), preview), threads)
                .thenCompose(match -> checkPreview(match.preview())
                        .thenApply(done -> accounts.get()
                                .user(match.trust().account())
                                .flatMap(user -> sessions.open(user, match.trust(), match.preview()))
                                .orElseThrow(() -> AuthError.noLeader("it has no signing key"))));
    }

    /** Only the holder of a valid token learns the names of trusts, and nobody their patterns. */
    private Match match(String token, Optional<String> name) {
        String issuer = IdTokens.issuerOf(token);
        Optional<IdentityKeys> own = accounts.get().identity();
        boolean isOwn = own.filter(keys -> keys.issuer().equals(issuer)).isPresent();
        List<Match> matches = new ArrayList<>();
        List<String> misses = new ArrayList<>();
        for (Trust trust : accounts.get().trusts().values()) {
            if (name.orElse(trust.name()).equals(trust.name())
                    && (trust.issuer().equals(Trust.CLUSTER)
                            ? isOwn
                            : trust.issuer().equals(issuer))) {
                Map<String, List<String>> claims = verifier.verify(
                        token,
                        trust,
                        () -> tokens.jwks(own.orElseThrow().keys()).toString());
                Optional<String> miss = trust.mismatch(claims).or(() -> fromPreview(trust, claims));
                miss.ifPresentOrElse(
                        why -> misses.add("for " + trust.name() + ", its " + why),
                        () -> matches.add(new Match(trust, trust.previewFor(claims))));
            }
        }
        if (matches.size() > 1) {
            throw AuthError.invalid("several trusts match; name one of "
                    + matches.stream().map(one -> one.trust().name()).collect(Collectors.joining(", ")));
        }
        return matches.stream()
                .findFirst()
                .orElseThrow(() -> forbidden(
                        misses.isEmpty()
                                ? "no trust" + name.map(one -> " '" + one + "'").orElse("") + " has the issuer '"
                                        + issuer + "'; an admin adds one to 'trusts' of a folder"
                                : "no trust matches the ID token: " + String.join("; ", misses)));
    }

    /** A pattern such as {@code /shop/*}{@code /worker} must not admit unreviewed code by accident. */
    private static Optional<String> fromPreview(Trust trust, Map<String, List<String>> claims) {
        return Optional.of("task is in a preview")
                .filter(any -> trust.issuer().equals(Trust.CLUSTER)
                        && !trust.claims().containsKey("preview")
                        && List.of("true").equals(claims.get("preview")));
    }

    private static Match narrowed(Match match, Optional<String> wanted) {
        if (!match.preview().isEmpty() && !wanted.orElse(match.preview()).equals(match.preview())) {
            throw forbidden("this ID token is for the preview " + match.preview() + ", not for " + wanted.orElse(""));
        }
        String path = wanted.orElse(match.preview());
        if ((wanted.isPresent() || !path.isEmpty()) && !Trust.isPreview(path)) {
            throw AuthError.invalid("preview '" + path + "': expected a path in lower case such as /shop/pr-7");
        }
        return new Match(match.trust(), path);
    }

    /** A branch with the name of an environment must not get a token for that. */
    private CompletableFuture<Void> checkPreview(String preview) {
        if (preview.isEmpty()) {
            return CompletableFuture.allOf();
        }
        PathId path = PathId.absolute(preview);
        if (!policies.get().enforces() || policies.get().allows(path, Permit.of(Power.UNCONFINED))) {
            throw forbidden("a preview at " + path + " would not be confined, and so would reach production;"
                    + " run 'slipway policy enforce', and do not allow it 'unconfined'");
        }
        return previews.orElseThrow().othersAt(path).thenAccept(others -> {
            if (!others.isEmpty()) {
                throw forbidden(path + " is in use, and is no preview; choose another path");
            }
        });
    }

    private static AuthError forbidden(String why) {
        return new AuthError(403, AuthError.Code.ERR_FORBIDDEN, why);
    }
}
