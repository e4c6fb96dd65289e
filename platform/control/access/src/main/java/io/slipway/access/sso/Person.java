package io.slipway.access.sso;

import io.slipway.access.users.Provider;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A user, as the provider's claims describe it.
 *
 * @param groupsElsewhere whether a reference stands in the place of the groups, as with more than 200 at Entra ID
 */
record Person(String subject, String name, List<String> groups, boolean groupsElsewhere) {
    private static final int GROUPS_MAX_CHARS = 64 * 1024;

    static Person of(Map<String, Object> claims, Provider.ClaimNames names) {
        String subject = String.valueOf(claims.get("sub"));
        List<String> groups = groupClaims(names)
                .flatMap(claim -> values(claims, claim).stream())
                .toList();
        if (groups.stream().mapToInt(String::length).sum() > GROUPS_MAX_CHARS) {
            throw ProviderConnection.failure("the provider names " + groups.size() + " groups, with more than "
                    + GROUPS_MAX_CHARS + " characters; let it send only those for this cluster");
        }
        String name = Stream.of(names.name(), "email")
                .flatMap(claim -> values(claims, claim).stream())
                .findFirst()
                .orElse(subject);
        boolean elsewhere = claims.get("_claim_names") instanceof Map<?, ?> references
                && groupClaims(names).anyMatch(references::containsKey);
        return new Person(subject, name, groups, elsewhere);
    }

    static Stream<String> groupClaims(Provider.ClaimNames names) {
        return Stream.of(names.groups().split(",")).map(String::strip);
    }

    /** The texts of a claim. An address that its owner has not verified says nothing. */
    static List<String> values(Map<?, ?> claims, String name) {
        if (name.equals("email") && String.valueOf(claims.get("email_verified")).equals("false")) {
            return List.of();
        }
        Object value = claims.get(name);
        int dot = name.indexOf('.');
        if (value == null && dot > 0 && claims.get(name.substring(0, dot)) instanceof Map<?, ?> inner) {
            return values(inner, name.substring(dot + 1));
        }
        Stream<?> all = value instanceof List<?> list ? list.stream() : Stream.ofNullable(value);
        return all.filter(String.class::isInstance)
                .map(String.class::cast)
                .filter(text -> !text.isBlank())
                .toList();
    }
}
