package io.slipway.cli.alert;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.DurationConverter;
import io.slipway.cli.connection.Context;
import io.slipway.client.Alerts;
import io.slipway.runtime.text.TextReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that adding and changing a receiver share. */
final class ReceiverOptions {
    @Option(
            names = "--to",
            paramLabel = "URL",
            description = "URL of the receiver. If it contains a secret, prefer --to-file: other users of the"
                    + " machine can see arguments.")
    private @Nullable String to;

    @Option(names = "--to-file", paramLabel = "FILE", description = "File with that URL. Use - for standard input.")
    private @Nullable Path toFile;

    @Option(
            names = "--bearer-file",
            paramLabel = "FILE",
            description = "File with a bearer token for the receiver. An empty file removes it.")
    private @Nullable Path bearerFile;

    @Option(
            names = "--ca-file",
            paramLabel = "FILE",
            description = "PEM file with the authority of its certificate. An empty file removes it.")
    private @Nullable Path caFile;

    @Option(names = "--team", paramLabel = "TEAM", split = ",", description = "Send only the problems of these teams.")
    private List<String> teams = new ArrayList<>();

    @Option(
            names = "--fallback",
            description = "Send the problems that no team's receiver gets, such as those of nodes.")
    private boolean fallback;

    @Option(names = "--all", description = "Send the problems of the cluster and of all teams. This is the default.")
    private boolean all;

    @Option(
            names = "--severity",
            paramLabel = "LEVEL",
            description = "The lowest severity to send: warning (default) or critical.")
    private @Nullable String severity;

    @Option(
            names = "--every",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Remind of lasting problems at this interval; 0 (default) for never. For a heartbeat its"
                    + " interval, by default 1m.")
    private @Nullable Duration every;

    /** The fields for the options that were given. */
    Alerts.ReceiverChange fields(Context context, Optional<String> type, Supplier<Optional<String>> otherUrl) {
        if (to != null && toFile != null) {
            throw CommandException.usage("--to and --to-file cannot be used together");
        }
        boolean selects = fallback || !teams.isEmpty();
        if (all && selects) {
            throw CommandException.usage("--all cannot be used with --team or --fallback");
        }
        Optional<String> url = Optional.ofNullable(to).or(() -> read(context, toFile));
        Optional<String> token = read(context, bearerFile);
        Optional<String> ca = read(context, caFile);
        return new Alerts.ReceiverChange(
                type,
                url.or(otherUrl),
                token,
                ca,
                Optional.of(teams).filter(_ -> all || selects),
                Optional.of(fallback).filter(_ -> all || selects),
                Optional.ofNullable(severity),
                Optional.ofNullable(every).map(Duration::toSeconds));
    }

    private static Optional<String> read(Context context, @Nullable Path file) {
        TextReader reader = new TextReader();
        return Optional.ofNullable(file)
                .map(one -> one.toString().equals("-") ? reader.read("standard input", context.in()) : reader.read(one))
                .map(read -> read.text().strip());
    }
}
