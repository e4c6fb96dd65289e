package io.slipway.cli.app;

import io.slipway.cli.command.DurationConverter;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Change;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.Rollout;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Option;

/** A command that changes apps or pods with a deployment, and can wait for its end. */
public abstract class ChangeCommand extends ApiCommand {
    @Option(names = "--wait", description = "Wait until the change is in effect, and fail if it is cancelled.")
    private boolean wait;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "10m",
            converter = DurationConverter.class,
            description = "With --wait: maximum time, such as 90s or 10m. Default: ${DEFAULT-VALUE}.")
    private Duration timeout = Duration.ofMinutes(10);

    /** @param context the environment of the command */
    protected ChangeCommand(Context context) {
        super(context);
    }

    /** Reports the change, after waiting for the deployment if requested. */
    protected final void report(Change change, List<String> apps, String what) {
        if (wait) {
            new Rollout(context(), client()).awaitEffect(change, apps, timeout);
        }
        print(change, apps, what);
    }

    /** The same for a change that removes these apps or pods. */
    protected final void reportRemoval(Change change, List<String> apps, String what) {
        if (wait) {
            new Rollout(context(), client()).awaitRemoval(change, apps, timeout);
        }
        print(change, apps, what);
    }

    private void print(Change change, List<String> apps, String what) {
        if (json()) {
            terminal()
                    .json(Json.object()
                            .with("apps", Json.texts(apps))
                            .with("deploymentId", change.deploymentId())
                            .with("version", change.version())
                            .with("done", wait));
        } else if (wait) {
            terminal().line(what + ".");
        } else {
            terminal()
                    .line(what
                            + (change.deploymentId().isEmpty() ? "." : ", deployment " + change.deploymentId() + "."));
        }
    }
}
