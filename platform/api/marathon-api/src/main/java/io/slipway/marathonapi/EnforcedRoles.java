package io.slipway.marathonapi;

import io.slipway.marathonapi.ValidationFailure.Violation;
import java.util.ArrayList;
import java.util.List;

/** Rules for {@code enforceRole}: only for top-level groups, and not changed together with apps. */
final class EnforcedRoles {
    private final Group root;
    private final boolean changesApps;
    private final List<Violation> violations = new ArrayList<>();

    private EnforcedRoles(Group root, boolean changesApps) {
        this.root = root;
        this.changesApps = changesApps;
    }

    /** @throws ValidationFailure with all violations */
    static void check(GroupUpdate update, Group root) {
        EnforcedRoles roles = new EnforcedRoles(root, changesApps(update));
        roles.visit(update, "");
        if (!roles.violations.isEmpty()) {
            throw ValidationFailure.notValid(roles.violations);
        }
    }

    private static boolean changesApps(GroupUpdate update) {
        List<GroupUpdate> groups = update.groups();
        return update.version() != null
                || update.scaleBy() != null
                || update.apps() != null
                || (groups != null && groups.stream().anyMatch(EnforcedRoles::changesApps));
    }

    private void visit(GroupUpdate update, String path) {
        Boolean enforce = update.enforceRole();
        if (enforce != null) {
            boolean topLevel = update.id().segments().size() == 1;
            if (enforce && !topLevel) {
                violations.add(new Violation(
                        path + "/enforceRole",
                        "enforceRole can only be set for top-level groups, and " + update.id() + " is not top-level"));
            }
            boolean changes = root.group(update.id())
                    .filter(group -> enforce != Boolean.TRUE.equals(group.enforceRole()))
                    .isPresent();
            if (topLevel && changes && changesApps) {
                violations.add(new Violation(
                        path + "/enforceRole",
                        "cannot be changed in the same request as apps: change enforceRole first, then the apps"));
            }
        }
        List<GroupUpdate> groups = update.groups();
        for (int i = 0; groups != null && i < groups.size(); i++) {
            visit(groups.get(i), path + "/groups(" + i + ")");
        }
    }
}
