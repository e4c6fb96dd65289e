package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The settings that an app or pod inherits from its groups: the role, and the base of relative dependencies.
 *
 * @param base the base of relative dependencies: the app's group in a request for a group, the root in one for an app
 * @param role the role that the top-level group enforces; null if it enforces none
 * @see <a href="https://mesosphere.github.io/marathon/docs/application-groups.html">Marathon groups</a>
 */
public record GroupScope(PathId base, @Nullable String role) {
    /** For a request that defines an app or pod. */
    public static GroupScope ofApp(PathId app, Group root) {
        return new GroupScope(PathId.ROOT, role(app, root));
    }

    /** For the apps in a request that defines a group. */
    static GroupScope ofGroup(PathId group, Group root) {
        return new GroupScope(group, role(group.child("any"), root));
    }

    private static @Nullable String role(PathId app, Group root) {
        if (app.segments().size() < 2) {
            return null;
        }
        PathId top = PathId.ROOT.child(app.segments().get(0));
        boolean enforced = root.group(top)
                .filter(group -> Boolean.TRUE.equals(group.enforceRole()))
                .isPresent();
        return enforced ? top.name() : null;
    }

    /**
     * Applies an update, like {@link AppSpecs#apply}.
     *
     * @throws ValidationFailure with all violations, including a role other than the enforced one
     */
    public AppDefinition apply(AppUpdate update, @Nullable AppDefinition current, boolean partial) {
        JsonNode dependencies = update.fields().path("dependencies");
        boolean relative = false;
        for (JsonNode dependency : dependencies) {
            relative |= dependency.isTextual() && !dependency.textValue().startsWith("/");
        }
        boolean givesRole = update.fields().hasNonNull("role");
        boolean takesRole = role != null && !givesRole && (current == null || !partial);
        if (role != null && givesRole) {
            checkRole(role, update.fields().get("role").asText(), current);
        }
        if (!relative && !takesRole) {
            return AppSpecs.apply(update, current, partial);
        }
        ObjectNode fields = update.fields().deepCopy();
        if (takesRole) {
            fields.put("role", role);
        }
        if (relative) {
            ArrayNode absolute = fields.putArray("dependencies");
            dependencies.forEach(dependency -> absolute.add(
                    dependency.isTextual()
                            ? absolute.textNode(PathId.parse(dependency.textValue())
                                    .resolve(base)
                                    .toString())
                            : dependency));
        }
        return AppSpecs.apply(new AppUpdate(update.id(), fields), current, partial);
    }

    /**
     * Returns the pod with the role that its top-level group enforces.
     *
     * @throws ValidationFailure if the pod has another role
     */
    public PodDefinition apply(PodDefinition pod) {
        if (role == null || role.equals(pod.role())) {
            return pod;
        }
        if (!pod.role().equals("*")) {
            checkRole(role, pod.role(), null);
        }
        return pod.withRole(role);
    }

    /** Gives restored versions the role that their group enforces by now, so that they stay in its quota. */
    public static Group withEnforcedRoles(Group before, Group after, Instant now) {
        Group root = after;
        for (GroupChanges.OfApp change : GroupChanges.between(before, after).apps()) {
            RunSpec spec = change.after();
            if (spec != null && returnsToDefault(spec.role(), change.before())) {
                String enforced = role(spec.id(), after);
                root = enforced == null ? root : root.withRunSpec(spec.withRole(enforced), now);
            }
        }
        return root;
    }

    /** The same for the whole definition of an earlier version, as a release gets it. */
    public static AppUpdate restoring(AppUpdate earlier, Group root) {
        String enforced = role(earlier.id(), root);
        return enforced != null
                        && returnsToDefault(
                                earlier.fields().path("role").asText(),
                                root.app(earlier.id()).orElse(null))
                ? new AppUpdate(earlier.id(), earlier.fields().deepCopy().put("role", enforced))
                : earlier;
    }

    private static boolean returnsToDefault(String given, @Nullable RunSpec current) {
        return given.equals("*") && (current == null || !current.role().equals(given));
    }

    /** An app may keep the role that it had before its group enforced one. */
    private static void checkRole(String role, String given, @Nullable AppDefinition current) {
        if (!given.equals(role) && (current == null || !given.equals(current.role()))) {
            throw ValidationFailure.notValid(
                    "/role",
                    "got '" + given + "', but the group /" + role + " enforces its own role: leave role out, or use '"
                            + role + "'");
        }
    }
}
