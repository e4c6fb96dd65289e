package io.slipway.access.users;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lets the holders of an issuer's ID tokens act as a service account for a short time. Pure.
 *
 * @param issuer its URL, or {@link #CLUSTER}
 * @param authority the certificates that the issuer is trusted by (PEM); empty for those of the JVM
 * @param claims a pattern for each claim that has to match. {@code *} and {@link #ID} stand for text without a slash
 * @param preview the only path that its tokens are for, maybe with {@link #ID}; empty for all rights of the account
 * @param stamp a new one ends the tokens that were given out
 */
public record Trust(
        String name,
        String account,
        String issuer,
        String audience,
        String authority,
        Map<String, String> claims,
        String preview,
        Duration life,
        String stamp) {

    /** The issuer of the tokens of this cluster's tasks. */
    public static final String CLUSTER = "cluster";

    private static final String ID = "{id}";
    private static final String SEGMENT = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";

    /** These issuers sign for everybody, so one of these claims has to begin with the name of an owner. */
    private static final Map<String, List<String>> OWNERS = Map.of(
            "https://token.actions.githubusercontent.com",
            List.of("repository", "repository_id", "repository_owner", "repository_owner_id", "sub"),
            "https://gitlab.com",
            List.of("project_path", "project_id", "namespace_path", "namespace_id", "sub"));

    public Trust {
        claims = Collections.unmodifiableMap(new TreeMap<>(claims));
    }

    /** @throws AuthError if it is not valid, or would admit strangers */
    void check() {
        require(name.matches("[a-z0-9][a-z0-9.-]{0,99}"), "name '" + name + "': expected one such as shop-main");
        require(
                issuer.equals(CLUSTER) || issuer.matches("https?://[^?#@\\s]+"),
                "issuer '" + issuer + "': expected a URL such as https://gitlab.com, or " + CLUSTER);
        require(!audience.isBlank(), "audience: expected a text such as slipway");
        require(
                life.toSeconds() >= 60 && life.compareTo(Duration.ofDays(1)) <= 0,
                "a token for " + life.toSeconds() + " s: expected 60 s to 24 hours");
        List<String> owners = OWNERS.getOrDefault(issuer, List.copyOf(claims.keySet()));
        require(
                owners.stream().anyMatch(claim -> namesOwner(claims.getOrDefault(claim, ""))),
                "claims: every token of the issuer would match; name the owner or the repository without a wildcard"
                        + (OWNERS.containsKey(issuer) ? ", in one of " + String.join(", ", owners) : ""));
        long ids = claims.values().stream()
                .mapToLong(pattern -> pattern.split(Pattern.quote(ID), -1).length - 1L)
                .sum();
        require(ids == 1 || (ids == 0 && !preview.contains(ID)), ID + " has to be in exactly one of the claims");
        require(
                preview.isEmpty() || isPreview(preview.replace(ID, "1")),
                "preview '" + preview + "': expected a path such as /shop/pr-" + ID);
    }

    /** With {@code shop*}, anybody could register {@code shopper}. */
    private static boolean namesOwner(String pattern) {
        return pattern.matches("[^*{]+|/?[^*{/]+/.*");
    }

    /** Whether a preview can have this path. */
    public static boolean isPreview(String path) {
        return path.matches("(/" + SEGMENT + "){2,10}");
    }

    private static void require(boolean valid, String otherwise) {
        if (!valid) {
            throw AuthError.invalid(otherwise);
        }
    }

    /** The first claim that does not match, with the token's value; empty if all do. */
    public Optional<String> mismatch(Map<String, List<String>> token) {
        if (!token.getOrDefault("aud", List.of()).contains(audience)) {
            return Optional.of("aud is " + token.getOrDefault("aud", List.of()));
        }
        return claims.keySet().stream()
                .filter(claim -> match(claim, token).isEmpty())
                .findFirst()
                .map(claim -> claim + " is " + token.getOrDefault(claim, List.of()));
    }

    /** Its {@link #preview} for a token without a {@link #mismatch}. */
    public String previewFor(Map<String, List<String>> token) {
        return claims.keySet().stream()
                .flatMap(claim -> match(claim, token).stream())
                .filter(found -> found.groupCount() == 1)
                .findFirst()
                .map(found -> preview.replace(ID, found.group(1)))
                .orElse(preview);
    }

    private Optional<Matcher> match(String claim, Map<String, List<String>> token) {
        Pattern pattern = Pattern.compile(Pattern.quote(claims.getOrDefault(claim, ""))
                .replace("*", "\\E[^/]*\\Q")
                .replace(ID, "\\E([^/]+)\\Q"));
        return token.getOrDefault(claim, List.of()).stream()
                .map(pattern::matcher)
                .filter(Matcher::matches)
                .findFirst();
    }

    /** A copy with another stamp. */
    Trust withStamp(String other) {
        return new Trust(name, account, issuer, audience, authority, claims, preview, life, other);
    }
}
