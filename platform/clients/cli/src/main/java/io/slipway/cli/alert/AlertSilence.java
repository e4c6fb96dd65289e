package io.slipway.cli.alert;

import io.slipway.cli.command.DurationConverter;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.Alerts;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Sets a silence. */
@Command(
        name = "silence",
        description = {
            "Keeps problems from being sent for some time. They stay in the list of problems.",
            "A problem must match all that is given. If it lasts longer than the silence, it is sent then."
        },
        footer = {
            "%nExamples:",
            "  slipway alert silence --path /shop/db --for 2h --reason 'migration'",
            "  slipway alert silence --subject 10.0.0.7 --for 1d --reason 'new disk'",
            "  slipway alert silence --path / --for 30m"
        })
final class AlertSilence extends ApiCommand {
    @Parameters(
            paramLabel = "PROBLEM",
            arity = "0..1",
            description = "Id of one problem, such as app-failing:/shop/db.")
    private String problem = "";

    @Option(
            names = "--path",
            paramLabel = "PATH",
            description = "Only problems of this team, group, app or job; / for all problems.")
    private String path = "";

    @Option(names = "--kind", paramLabel = "KIND", description = "Only problems of this kind.")
    private String kind = "";

    @Option(names = "--subject", paramLabel = "NAME", description = "Only problems of this subject, such as a node.")
    private String subject = "";

    @Option(
            names = "--for",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "How long, at most 90d. Default: 1h.")
    private Duration time = Duration.ofHours(1);

    @Option(names = "--reason", paramLabel = "TEXT", description = "Why, for your colleagues.")
    private String reason = "";

    AlertSilence(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        Alerts.Silence set = client().alerts()
                .silence(
                        Ids.secure().hex(4),
                        new Alerts.SilenceRequest(
                                Optional.of(problem),
                                Optional.of(kind),
                                Optional.of(subject),
                                Optional.of(path),
                                time.toSeconds(),
                                Optional.of(reason)));
        if (json()) {
            terminal().json(set.json());
        } else {
            terminal()
                    .line("Silenced " + set.covers() + " for " + Format.duration(time) + ", at present "
                            + Format.count(set.problems().size(), "problem")
                            + ". End it earlier with 'slipway alert unsilence " + set.id() + "'.");
        }
    }
}
