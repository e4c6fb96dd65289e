package io.slipway.cli;

import io.slipway.cli.app.AppAdd;
import io.slipway.cli.app.AppAutoscale;
import io.slipway.cli.app.AppCopy;
import io.slipway.cli.app.AppExec;
import io.slipway.cli.app.AppFiles;
import io.slipway.cli.app.AppImage;
import io.slipway.cli.app.AppLog;
import io.slipway.cli.app.AppRebalance;
import io.slipway.cli.app.AppRemove;
import io.slipway.cli.app.AppRestart;
import io.slipway.cli.app.AppResume;
import io.slipway.cli.app.AppScale;
import io.slipway.cli.app.AppShow;
import io.slipway.cli.app.AppStatus;
import io.slipway.cli.app.AppStop;
import io.slipway.cli.app.AppTasks;
import io.slipway.cli.app.AppTop;
import io.slipway.cli.app.AppUpdate;
import io.slipway.cli.deploy.AppDiff;
import io.slipway.cli.deploy.AppHistory;
import io.slipway.cli.deploy.AppRollback;
import java.util.List;
import java.util.stream.Stream;

/** Gives apps, pods and jobs their common commands. Each is one class, which asks for the noun above it. */
final class WorkloadVerbs {
    /** For all that has tasks. */
    private static final List<Class<?>> OF_TASKS =
            List.of(AppTasks.class, AppTop.class, AppExec.class, AppFiles.class, AppCopy.class);

    /** For all that is deployed. */
    private static final List<Class<?>> OF_DEPLOYED = List.of(
            AppShow.class,
            AppStatus.class,
            AppImage.class,
            AppLog.class,
            AppAdd.class,
            AppUpdate.class,
            AppDiff.class,
            AppScale.class,
            AppAutoscale.class,
            AppRestart.class,
            AppRebalance.class,
            AppStop.class,
            AppResume.class,
            AppHistory.class,
            AppRollback.class,
            AppRemove.class);

    private WorkloadVerbs() {}

    /** Returns the verbs that a noun gets. */
    static Stream<Class<?>> of(String noun) {
        return switch (noun) {
            case "app", "pod" -> Stream.concat(OF_DEPLOYED.stream(), OF_TASKS.stream());
            case "job" -> OF_TASKS.stream();
            default -> Stream.empty();
        };
    }
}
