package io.slipway.scheduler.operations;

import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Strictness;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.marathonapi.ValidationFailure.Violation;
import io.slipway.runtime.codes.Warning;
import io.slipway.runtime.codes.WarningCode;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Which warnings refuse a change of definitions. Real changes and dry runs pass the same ones.
 *
 * @param known the warnings that were found before the decision, such as those about the body of the request
 * @param places the path of each app and pod in that body, by id
 * @param expected the dependencies, secrets and images that the caller provides itself
 * @param leaving the apps that the caller removes afterwards, whose hosts, ports and names count as free
 */
public record Checks(
        Strictness level, List<Warning> known, Map<String, String> places, Set<String> expected, Set<PathId> leaving) {
    /** As Marathon has it. */
    public static final Checks LENIENT = of(Strictness.NOTHING);

    private static final int SHOWN_MAX = 20;

    /** For a request without a body. */
    public static Checks of(Strictness level) {
        return new Checks(level, List.of(), Map.of(), Set.of(), Set.of());
    }

    /** With further known warnings. */
    Checks and(List<Warning> more) {
        return new Checks(level, Stream.concat(known.stream(), more.stream()).toList(), places, expected, leaving);
    }

    /** The tree as it is when the caller has finished. */
    Group withoutLeaving(Group root) {
        return without(leaving, root);
    }

    /** The tree without those of these apps and pods that it has. */
    public static Group without(Set<PathId> leaving, Group root) {
        Group rest = root;
        for (PathId id : leaving) {
            rest = !id.isRoot() && rest.runSpec(id).isPresent() ? rest.withoutRunSpec(id, root.version()) : rest;
        }
        return rest;
    }

    /** Whether a warning is about the lack of something that the caller provides. */
    boolean isExpected(Warning warning) {
        return expected.contains(warning.subject());
    }

    /**
     * Returns normally if the change may go on.
     *
     * @throws ValidationFailure with the field of each warning that refuses it
     */
    void refuse(List<Warning> found, SchedulerCore core, Group after) {
        List<Violation> violations = Stream.concat(known.stream(), found.stream())
                .filter(warning -> !isExpected(warning) && refuses(warning, core, after))
                .map(this::violation)
                .distinct()
                .limit(SHOWN_MAX)
                .toList();
        if (!violations.isEmpty()) {
            throw ValidationFailure.notValid(violations);
        }
    }

    private boolean refuses(Warning warning, SchedulerCore core, Group after) {
        return switch (level) {
            case NOTHING -> false;
            case TAKEN ->
                warning.isHarmful()
                        && (warning.code() == WarningCode.HOST_TAKEN || warning.code() == WarningCode.NAME_TAKEN)
                        && !keepsLabel(warning, core, after);
            case HARMFUL -> warning.isHarmful() && !isOld(warning, core, after);
            case ALL -> warning.isHarmful() || warning.code() != WarningCode.HOST_TAKEN; // a move that was asked for
        };
    }

    /**
     * Whether the cluster has accepted this definition before. Its mistakes then hold up no scaling and no rollback.
     * But the image or the host of a release must be right, and the secrets and names of an earlier version must be
     * there.
     */
    private static boolean isOld(Warning warning, SchedulerCore core, Group after) {
        PathId id = PathId.absolute(warning.app());
        RunSpec next = id.isRoot() ? null : after.runSpec(id).orElse(null);
        if (next == null || core.runSpec(id).isEmpty()) {
            return false;
        }
        return switch (warning.code()) {
            case IMAGE, HOST_TAKEN -> false;
            case SECRET_MISSING, NAME_TAKEN ->
                core.runSpec(id).filter(next::hasSameConfigAs).isPresent();
            default -> core.trees().versions(id).stream().anyMatch(next::hasSameConfigAs);
        };
    }

    /** Whether the warning is about a label that the app has already. */
    private static boolean keepsLabel(Warning warning, SchedulerCore core, Group after) {
        PathId id = PathId.absolute(warning.app());
        String label = warning.harmfulField().replaceFirst("^/labels/", "");
        Optional<String> had = core.runSpec(id).map(app -> app.labels().get(label));
        return had.isPresent()
                && had.equals(after.runSpec(id).map(app -> app.labels().get(label)));
    }

    private Violation violation(Warning warning) {
        String path = (places.getOrDefault(warning.app(), "") + warning.harmfulField()).replaceFirst("/$", "");
        return new Violation(
                path.isEmpty() ? "/" : path,
                warning.message() + (warning.isHarmful() ? "" : " (a warning, which a strict change refuses)"));
    }
}
