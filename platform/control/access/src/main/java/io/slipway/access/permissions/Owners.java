package io.slipway.access.permissions;

import io.slipway.http.paths.PathSegments;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.TaskOwner;
import java.util.List;

/** Finds the paths whose roles apply to tasks and secrets. */
public final class Owners {
    private Owners() {}

    /** The app or job of a task; the root for tasks of other frameworks that name no path. */
    public static PathId ofTask(String task) {
        return PathId.absolute(TaskOwner.pathOf(task));
    }

    /** The path of a secret as that of an app. Invalid paths become the root, which developers cannot change. */
    public static PathId ofSecret(String path) {
        List<String> segments = PathSegments.of(path);
        return segments.contains("..") || segments.contains(".") ? PathId.ROOT : new PathId(segments, true);
    }
}
