package io.slipway.resources;

import java.util.ArrayList;
import java.util.List;

/** The hierarchy of roles: {@code web/shop} is below {@code web}. */
public final class Roles {
    private Roles() {}

    /** Whether {@code role} is {@code upper} or below it. */
    public static boolean isWithin(String role, String upper) {
        return role.startsWith(upper) && (role.length() == upper.length() || role.charAt(upper.length()) == '/');
    }

    /** The roles above {@code role}, from the top, and then itself. */
    public static List<String> lineage(String role) {
        List<String> roles = new ArrayList<>();
        for (int slash = role.indexOf('/'); slash >= 0; slash = role.indexOf('/', slash + 1)) {
            roles.add(role.substring(0, slash));
        }
        roles.add(role);
        return roles;
    }
}
