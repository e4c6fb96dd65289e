package io.slipway.access.enforcement;

import io.slipway.access.policy.Permit;
import io.slipway.access.policy.Policy;
import io.slipway.access.policy.PolicyState;
import io.slipway.access.policy.Power;
import io.slipway.access.policy.Rule;
import io.slipway.access.teams.UnixUser;
import io.slipway.http.HttpRequest;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * What the caller of a dry run will change before the real request, so that the run is judged as that will be. Real
 * changes ignore it.
 *
 * @param teams the names of new teams
 * @param rules all rules of these paths
 */
record Assumption(List<String> teams, Map<String, List<String>> rules) {
    static final Assumption NONE = new Assumption(List.of(), Map.of());

    private static final String HEADER = "X-Slipway-Assume";

    /** @throws ApiError 400 if the header cannot be read */
    static Assumption of(HttpRequest request) {
        try {
            return request.headers()
                    .first(HEADER)
                    .map(text -> URLDecoder.decode(text, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8))
                    .map(bytes -> JsonCodec.PLAIN.read(Json.parse(bytes), Assumption.class))
                    .orElse(NONE);
        } catch (IllegalArgumentException e) {
            throw ApiError.badRequest("The header " + HEADER + " is not valid: " + e.getMessage());
        }
    }

    Judge applyTo(Judge present) {
        PolicyState next = present.policies();
        for (Map.Entry<String, List<String>> one : rules.entrySet()) {
            next = next.with(PolicyChange.path(one.getKey()), policy -> PolicyChange.withRules(policy, one.getValue()));
        }
        for (String team : teams) {
            PathId path = PolicyChange.path(team);
            Rule ownUser = new Rule(true, new Permit(Power.USER, UnixUser.firstName(team)));
            next = next.with(path, Policy::asConfined).with(path, policy -> policy.with(ownUser));
        }
        return present.with(next);
    }
}
