package io.slipway.cli.deploy;

import io.slipway.cli.app.Apps;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.App;
import io.slipway.client.json.Json;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deploys an earlier version of an app. */
@Command(
        name = "rollback",
        description = {
            "Deploys an earlier version of the ${PARENT-COMMAND-NAME} again and waits until it is live.",
            "The number of instances does not change. Without --to, this is the version before the current"
                    + " one; running the command twice goes back two versions."
        },
        footer = {
            "%nExit codes: as for 'slipway deploy'.",
            "%nExamples:",
            "  slipway ${PARENT-COMMAND-NAME} rollback /shop/cart",
            "  slipway ${PARENT-COMMAND-NAME} rollback /shop/cart --dry-run",
            "  slipway ${PARENT-COMMAND-NAME} rollback /shop/cart --to 2026-01-31T12:00:00.000Z"
        })
public final class AppRollback extends ApiCommand {
    /** The number of versions that the scheduler keeps. */
    private static final int ALL = 50;

    @Parameters(paramLabel = "ID", description = "Id of the ${PARENT-COMMAND-NAME}.")
    private String id = "";

    @Option(
            names = "--to",
            paramLabel = "VERSION",
            description = "Version, as 'slipway ${PARENT-COMMAND-NAME} history' shows it. The beginning is enough.")
    private @Nullable String to;

    @Mixin
    private ReleaseOptions options = new ReleaseOptions();

    AppRollback(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        OutageRetry outageRetry = options.outageRetry(context(), isClusterConfigured());
        App app = outageRetry.retry(() -> find(id));
        VersionHistory line = outageRetry.retry(() -> AppHistory.read(client(), app, ALL));
        Json version = to == null ? before(app, line) : chosen(app, line, to);
        Specification desired = new Specification(Specification.withInstancesOf(app, version));
        BuildInfo buildInfo = BuildInfo.of(new App(version).labels());
        ReleaseRunner release = new ReleaseRunner(
                context(), client(), url(), options.request(desired, buildInfo, false, json()), outageRetry);
        if (options.dryRun()) {
            release.dryRun();
        } else {
            release.run();
        }
    }

    private static Json before(App app, VersionHistory line) {
        return line.rollbackTarget()
                .orElseThrow(() -> new CommandException(app.id() + " has no previous version. 'slipway "
                        + Apps.noun(app) + " history " + app.id() + "' lists its versions."));
    }

    private static Json chosen(App app, VersionHistory line, String version) {
        List<Json> matches = line.matching(version);
        if (matches.size() == 1) {
            return matches.get(0);
        }
        List<Json> shown = matches.isEmpty() ? line.versions() : matches;
        throw CommandException.usage((matches.isEmpty() ? "there is no version '" : "several versions begin with '")
                + version + "' of " + app.id() + "; there " + (shown.size() == 1 ? "is " : "are ")
                + shown.stream().limit(10).map(one -> new App(one).version()).collect(Collectors.joining(", ")) + ".");
    }

    private App find(String given) {
        return Apps.get(client(), noun(), given);
    }
}
