package io.slipway.marathonapi;

import io.slipway.marathonapi.ValidationFailure.Violation;
import java.util.List;

/** Rules for the role of an app or pod, and for the roles whose resources it accepts. */
final class RoleRules {
    /** The role of public agents. As in DC/OS, every app and pod may use it. */
    private static final String PUBLIC_ROLE = "slave_public";

    private RoleRules() {}

    /** @param accepted the path of the accepted roles */
    static void check(RunSpec spec, String accepted, List<Violation> violations) {
        String role = spec.role();
        List<String> groups = spec.id().segments().stream().limit(1).toList();
        boolean topLevelGroup = spec.id().segments().size() > 1 && groups.contains(role);
        if (!role.equals("*") && !role.equals(PUBLIC_ROLE) && !topLevelGroup) {
            violations.add(new Violation(
                    "/role", "got " + role + ", expected the default role, *, or the name of the top-level group"));
        }
        List<String> roles = spec.acceptedResourceRoles();
        if (roles == null) {
            return;
        }
        if (roles.isEmpty()) {
            violations.add(new Violation(accepted, "must not be empty"));
        }
        List<String> foreign = roles.stream()
                .filter(one -> !one.equals("*") && !one.equals(PUBLIC_ROLE) && !one.equals(role))
                .toList();
        if (!foreign.isEmpty()) {
            violations.add(new Violation(
                    accepted,
                    "acceptedResourceRoles can only contain * and " + role + ", got " + String.join(", ", foreign)));
        }
    }
}
