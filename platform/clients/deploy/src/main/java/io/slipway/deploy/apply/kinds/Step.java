package io.slipway.deploy.apply.kinds;

import io.slipway.client.json.Json;
import io.slipway.definitions.comparison.Difference;
import io.slipway.deploy.apply.source.Declared;
import java.util.List;
import java.util.stream.Stream;

/**
 * What applying does to one object.
 *
 * @param before the object in the cluster, in the form of its kind; missing if there is none, or if that is unknown
 * @param after the same for what the files want
 * @param restarts the apps and pods whose tasks are replaced
 * @param notes what the differences do not tell
 * @param compared false if the object could not be read, so that the action follows from the last apply
 */
public record Step(
        Declared object,
        Action action,
        Json before,
        Json after,
        List<String> restarts,
        List<String> notes,
        boolean compared) {
    /** What is done. */
    public enum Action {
        NONE,
        /** It is as described, but not all tasks have that yet. */
        WAIT,
        CREATE,
        UPDATE;

        /** Whether the cluster differs from the files. */
        public boolean changes() {
            return this == CREATE || this == UPDATE;
        }
    }

    /** The step that makes {@code before} equal to {@code after}. */
    static Step between(Declared object, Json before, Json after) {
        Action action = before.isMissing()
                ? Action.CREATE
                : Difference.between(before, after).isEmpty() ? Action.NONE : Action.UPDATE;
        return new Step(object, action, before, after, List.of(), List.of(), true);
    }

    static Step of(Declared object, Action action) {
        return new Step(object, action, Json.MISSING, Json.MISSING, List.of(), List.of(), true);
    }

    /** For an object that cannot be compared. */
    static Step unknown(Declared object, Action action, String why) {
        return new Step(object, action, Json.MISSING, Json.MISSING, List.of(), List.of("not compared: " + why), false);
    }

    Step with(Action other) {
        return new Step(object, other, before, after, restarts, notes, compared);
    }

    Step noting(List<String> more) {
        return new Step(
                object,
                action,
                before,
                after,
                restarts,
                Stream.concat(notes.stream(), more.stream()).toList(),
                compared);
    }

    Step restarting(List<String> apps) {
        return new Step(object, action, before, after, apps, notes, compared);
    }

    /** Whether it does something, or may. */
    public boolean isOpen() {
        return action != Action.NONE || !compared;
    }

    /** The values that change. */
    public List<Difference> differences() {
        return action.changes() ? Difference.between(before, after) : List.of();
    }

    /** Whether a value at or below this top-level field changes. */
    boolean changes(String field) {
        return !Difference.between(before.get(field), after.get(field)).isEmpty();
    }
}
