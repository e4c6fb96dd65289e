package io.slipway.cli.demo;

import io.slipway.cli.command.DurationConverter;
import io.slipway.cli.connection.Context;
import io.slipway.runtime.files.UserHome;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options of all demos. */
final class StartOptions {
    @Option(
            names = "--home",
            paramLabel = "FOLDER",
            description = "Home of the cluster if the demo starts one. Default: $SLIPWAY_HOME, else ~/.slipway.")
    private @Nullable Path home;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "15m",
            converter = DurationConverter.class,
            description = "Maximum time for each step, such as 90s or 10m. Default: ${DEFAULT-VALUE}.")
    private Duration timeout = Duration.ofMinutes(15);

    Duration limit() {
        return timeout;
    }

    Path home(Context context) {
        if (home != null) {
            return home.toAbsolutePath();
        }
        String set = context.environment().get("SLIPWAY_HOME");
        if (set != null && !set.isEmpty()) {
            return Path.of(set).toAbsolutePath();
        }
        UserHome user = UserHome.of(context.environment());
        user.otherCluster().ifPresent(context.terminal()::note);
        return user.cluster();
    }
}
