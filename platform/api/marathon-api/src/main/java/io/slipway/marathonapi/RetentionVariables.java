package io.slipway.marathonapi;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The variables of a package's app that decide which stored data it deletes. Only an update of the package changes
 * them, because only that says how much is deleted and asks. Pure.
 */
public final class RetentionVariables {
    /** The label that names them, with commas. */
    public static final String LABEL = "SLIPWAY_RETENTION";

    private RetentionVariables() {}

    /** @throws ValidationFailure if the change alters one of them */
    public static void refuseChange(GroupChanges changes) {
        for (var change : changes.apps()) {
            if (change.before() instanceof AppDefinition before && change.after() instanceof AppDefinition after) {
                List<String> changed = changed(before, after);
                if (!changed.isEmpty()) {
                    throw ValidationFailure.notValid(
                            "/env",
                            "A change of " + String.join(", ", changed) + " can delete data of " + before.id()
                                    + ". Change the option instead, which says how much and asks:"
                                    + " slipway package update "
                                    + before.labels().getOrDefault("DCOS_PACKAGE_NAME", "NAME") + " --app-id "
                                    + before.labels()
                                            .getOrDefault(
                                                    "SLIPWAY_PACKAGE_GROUP",
                                                    before.id().toString())
                                    + " --set OPTION=VALUE");
                }
            }
        }
    }

    private static List<String> changed(AppDefinition before, AppDefinition after) {
        String names = before.labels().get(LABEL);
        if (names == null) {
            return List.of();
        }
        return Stream.of(names.split(","))
                .filter(name ->
                        !Objects.equals(before.env().get(name), after.env().get(name)))
                .toList();
    }
}
