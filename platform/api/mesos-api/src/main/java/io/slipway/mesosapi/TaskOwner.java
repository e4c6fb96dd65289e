package io.slipway.mesosapi;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The app, pod or job that the id of a task names. It decides who may read the task's output.
 *
 * @param path such as {@code /shop/cart}; the job {@code reports.daily} has {@code /reports/daily}
 */
public record TaskOwner(boolean job, String path) {
    /** A task id of the scheduler: {@code <app id with / as _>.instance-<uuid>}, optionally with {@code ._app.<n>}. */
    private static final Pattern TASK = Pattern.compile("(.+)\\.(?:instance-|marathon-)[^.]+(?:\\..*)?");

    /** Its complete form, read from the end, because names of apps and containers can look like its parts. */
    private static final Pattern NUMBERED_TASK =
            Pattern.compile("(.+)\\.(?:instance-|marathon-)[^.]+\\.[^.]+\\.[0-9]+");

    /** A task id of a job: {@code <job>_<run>.<attempt>}, where the run has its time or that of the schedule. */
    private static final Pattern JOB_TASK =
            Pattern.compile("([a-z0-9.-]+)_(?:[0-9]{14}[A-Za-z0-9]{5}|[a-z0-9-]+-[0-9]{12})\\.[0-9]+");

    /** A task id with which another framework names its path: {@code shop_spark@driver-1}. */
    private static final Pattern NAMED_TASK = Pattern.compile("([a-z0-9][a-z0-9._-]*)@[^/]*");

    /** Empty for tasks of other frameworks that name no path. */
    public static Optional<TaskOwner> ofTask(String task) {
        Matcher ofJob = JOB_TASK.matcher(task);
        if (ofJob.matches()) {
            return Optional.of(ofJob(ofJob.group(1)));
        }
        return Stream.of(NAMED_TASK, NUMBERED_TASK, TASK)
                .map(form -> form.matcher(task))
                .filter(Matcher::matches)
                .findFirst()
                .map(matcher -> ofApp(matcher.group(1).replace('_', '/')));
    }

    /**
     * Whether another framework has marked a task as the build of a pull request, as in {@code shop_ci@linux--pr-1}.
     * It then has no more rights than a preview.
     */
    public static boolean isOfPullRequest(String task) {
        return task.indexOf("--pr-", task.indexOf('@') < 0 ? task.length() : task.indexOf('@')) >= 0;
    }

    /** The path of the owner of a task; the root if it has none. */
    public static String pathOf(String task) {
        return ofTask(task).map(TaskOwner::path).orElse("/");
    }

    /** An app or a pod. */
    public static TaskOwner ofApp(String id) {
        return new TaskOwner(
                false,
                Stream.of(id.split("/")).filter(part -> !part.isEmpty()).collect(Collectors.joining("/", "/", "")));
    }

    /** A job. */
    public static TaskOwner ofJob(String id) {
        return new TaskOwner(true, "/" + id.replace('.', '/'));
    }

    /** Whether it has this path, or one below it. */
    public boolean isWithin(String group) {
        return group.equals("/") || path.equals(group) || path.startsWith(group + "/");
    }

    /** The id as users write it. */
    public String id() {
        return job ? path.substring(1).replace('/', '.') : path;
    }
}
