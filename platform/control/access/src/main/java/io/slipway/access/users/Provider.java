package io.slipway.access.users;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.slipway.access.permissions.Grant;
import io.slipway.marathonapi.PathId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The OpenID Connect provider of the cluster.
 *
 * @param clientSecret empty for a public client
 * @param authority the certificates that the provider is trusted by (PEM); empty for those of the JVM
 * @param addresses the front doors to which the provider sends browsers back, without a path
 * @param recheck how often the provider is asked for a user's groups
 * @param validFor how long a user's tokens work after the provider last confirmed the user
 * @param key signs the logins that are under way, so that every master can continue them
 */
public record Provider(
        String issuer,
        String clientId,
        String clientSecret,
        String authority,
        List<String> addresses,
        ClaimNames claims,
        List<GroupRole> roles,
        Duration recheck,
        Duration validFor,
        String key) {
    public Provider {
        addresses = List.copyOf(addresses);
        roles = roles.stream().distinct().toList();
    }

    /**
     * What the provider is asked for.
     *
     * @param name the claim with the user's name
     * @param groups the claim with the user's groups; dots lead into objects, and commas separate several
     * @param parameters more of the request with which a login begins
     */
    public record ClaimNames(
            List<String> scopes,
            String name,
            String groups,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> parameters) {
        public ClaimNames {
            scopes = List.copyOf(scopes);
            parameters = Collections.unmodifiableMap(new TreeMap<>(parameters));
        }
    }

    /** A role that all members of a group have. */
    public record GroupRole(String group, Grant grant) {}

    /** The roles of a member of these groups, without those in teams. */
    public List<Grant> grantsOf(List<String> groups) {
        return roles.stream()
                .filter(role -> groups.contains(role.group))
                .map(GroupRole::grant)
                .toList();
    }

    /** A copy that asks for other scopes. */
    public Provider withScopes(List<String> scopes) {
        ClaimNames asked = new ClaimNames(scopes, claims.name, claims.groups, claims.parameters);
        return new Provider(issuer, clientId, clientSecret, authority, addresses, asked, roles, recheck, validFor, key);
    }

    /** A copy with other roles for groups. */
    public Provider withRoles(List<GroupRole> others) {
        return new Provider(
                issuer, clientId, clientSecret, authority, addresses, claims, others, recheck, validFor, key);
    }

    Provider withoutRoles(PathId path) {
        return withRoles(roles.stream()
                .filter(role -> !role.grant().path().isWithin(path))
                .toList());
    }

    @Override
    public String toString() {
        return "provider " + issuer;
    }
}
