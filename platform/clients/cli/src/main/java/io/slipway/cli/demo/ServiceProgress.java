package io.slipway.cli.demo;

import io.slipway.client.App;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Task;
import io.slipway.deploy.watch.WaitReasons;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Says in a few words how far a service has come.
 *
 * @param figures whether to add what changes all the time, which only suits a line that is overwritten
 */
record ServiceProgress(SlipwayClient client, boolean figures) {
    private static final Pattern FETCHING = Pattern.compile("fetching( Java [0-9]+)?.*: ([0-9]+ of .*)");
    private static final Pattern BUILDING = Pattern.compile("fetching the rest of Slipway \\(building(.*)\\):.*");

    /** @param pending the service's apps that do not serve yet */
    String of(List<App> pending) {
        if (pending.isEmpty()) {
            return "ready";
        }
        List<Task> tasks = pending.stream().flatMap(app -> app.tasks().stream()).toList();
        return pending.stream()
                .flatMap(app -> app.lastFailure().stream())
                .findFirst()
                .map(failure -> "starting again after: "
                        + failure.message().lines().findFirst().orElse("a failure"))
                .orElseGet(() -> tasks.isEmpty() ? waiting(pending) : starting(tasks));
    }

    private String starting(List<Task> tasks) {
        for (Task task : tasks) {
            Matcher building = BUILDING.matcher(task.message());
            if (!task.running() && building.matches()) {
                return "building the rest of Slipway" + (figures ? building.group(1) : "");
            }
            Matcher fetching = FETCHING.matcher(task.message());
            if (!task.running() && fetching.matches()) {
                return "downloading" + Objects.toString(fetching.group(1), "")
                        + (figures ? ", " + fetching.group(2) : "");
            }
        }
        return "starting";
    }

    private String waiting(List<App> pending) {
        return pending.stream()
                .flatMap(app -> client.queue().find(app.id()).stream())
                .findFirst()
                .map(entry -> WaitReasons.of(entry).get(0))
                .map(reason -> reason.startsWith("waiting") ? reason : "waiting: " + reason)
                .orElse("starting");
    }
}
