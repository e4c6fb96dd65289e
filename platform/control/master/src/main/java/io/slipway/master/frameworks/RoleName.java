package io.slipway.master.frameworks;

import io.slipway.resources.Resources;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Valid names of roles.
 *
 * @see <a href="https://mesos.apache.org/documentation/latest/roles/#invalid-role-names">Mesos: invalid role names</a>
 */
public final class RoleName {
    /** The rule as text. */
    public static final String RULE = "no blanks, backspaces or deletes, no leading '-', and between slashes no empty"
            + " part, '.', '..' or '*'";

    private static final Pattern PART = Pattern.compile("[^\\s/\\x08\\x7f-][^\\s/\\x08\\x7f]*");

    private RoleName() {}

    /** Whether the name is valid, such as {@code web/shop}. */
    public static boolean isValid(String role) {
        if (role.equals(Resources.UNRESERVED)) {
            return true;
        }
        for (String part : role.split("/", -1)) {
            if (Set.of(".", "..", "*").contains(part) || !PART.matcher(part).matches()) {
                return false;
            }
        }
        return true;
    }
}
