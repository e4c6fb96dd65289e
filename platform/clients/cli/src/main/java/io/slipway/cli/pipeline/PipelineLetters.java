package io.slipway.cli.pipeline;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Timeseries;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.time.Instant;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slipway pipeline dead-letters}. */
@Command(
        name = "dead-letters",
        description = "Lists, replays and dismisses the messages that the pipeline could not store.",
        mixinStandardHelpOptions = true,
        subcommands = {PipelineLetters.All.class, PipelineLetters.Replay.class, PipelineLetters.Dismiss.class},
        footer = {"%nExamples:", "  slipway pipeline dead-letters list", "  slipway pipeline dead-letters replay"})
final class PipelineLetters {
    private static final String LETTER = "dead letter";

    /** What its commands have in common. */
    abstract static class Call extends ApiCommand {
        @Option(
                names = "--service",
                paramLabel = "NAME",
                defaultValue = "timeseries",
                description = "The pipeline. Default: ${DEFAULT-VALUE}.")
        private String service = "";

        Call(Context context) {
            super(context);
        }

        final QueryService sink() {
            return QueryService.findSink(context(), client(), url(), service);
        }

        final String command(String verb) {
            return "'slipway pipeline dead-letters " + verb
                    + (service.matches("/?timeseries") ? "" : " --service " + service) + "'";
        }

        static Timeseries.OpenLetters open(QueryService sink, int last) {
            return sink.send(
                    "GET",
                    "/dead-letters/open",
                    Map.of("last", Integer.toString(last)),
                    new byte[0],
                    Timeseries.OpenLetters.class);
        }
    }

    @Command(
            name = "list",
            aliases = "ls",
            description = "Lists the newest dead letters that were neither replayed nor dismissed, with the reasons.",
            footer = {
                "%nExamples:",
                "  slipway pipeline dead-letters list",
                "  slipway pipeline dead-letters list -n 1000 --json"
            })
    static final class All extends Call {
        private static final int MAX_LIMIT = 1000;
        private static final int MAX_LINE = 300;

        @Option(
                names = {"-n", "--limit"},
                paramLabel = "N",
                defaultValue = "20",
                description = "How many, up to 1000. Default: ${DEFAULT-VALUE}.")
        private int limit;

        All(Context context) {
            super(context);
        }

        @Override
        protected void run() {
            if (limit < 1 || limit > MAX_LIMIT) {
                throw CommandException.usage("--limit is " + limit + ", expected 1 to " + MAX_LIMIT + ".");
            }
            Timeseries.OpenLetters found = open(sink(), limit);
            long open = found.open();
            if (json()) {
                terminal().json(found.json());
            } else if (open == 0) {
                terminal().line("There are no open dead letters.");
            } else {
                Table table = new Table("TIME", "ORIGIN", "REASON");
                for (Timeseries.Letter letter : found.deadLetters()) {
                    table.row(
                                    Instant.ofEpochSecond(letter.timestamp() / 1000)
                                            .toString(),
                                    line(letter.origin()),
                                    line(letter.reason()))
                            .detail(line(letter.text()));
                }
                table.print(terminal());
                terminal()
                        .line(Format.count(open, "open " + LETTER)
                                + ". Correct the cause, such as the option kafka.mapping, and run " + command("replay")
                                + ", or " + command("dismiss") + ".");
            }
        }

        /** A message can have any bytes, also those that control a terminal. */
        private static String line(String text) {
            String plain = text.replaceAll("\\p{Cc}", " ");
            return plain.length() > MAX_LINE ? plain.substring(0, MAX_LINE) + "..." : plain;
        }
    }

    @Command(
            name = "replay",
            description = "Stores the open dead letters with the present mapping. Other consumers of the topic see"
                    + " nothing of it. Fails if some stay open.",
            footer = {
                "%nExamples:",
                "  slipway pipeline dead-letters replay",
                "  slipway pipeline dead-letters replay --overwrite --yes"
            })
    static final class Replay extends Call {
        @Option(
                names = "--overwrite",
                description = "Also replace points that are stored with another value. Asks first.")
        private boolean overwrite;

        @Mixin
        private final Consent consent = new Consent();

        Replay(Context context) {
            super(context);
        }

        @Override
        protected void run() {
            QueryService sink = sink();
            Timeseries.OpenLetters found = open(sink, 1);
            long left = found.open();
            if (overwrite && left > 0) {
                consent.require(
                        context(),
                        () -> "Replace stored values, even later corrections, with those of the dead letters?",
                        "nothing was replayed");
            }
            var query = Map.of("until", found.until(), "overwrite", Boolean.toString(overwrite));
            long stored = 0;
            long failed = 0;
            long conflicts = 0;
            while (left > 0) {
                Timeseries.Replayed part =
                        sink.send("POST", "/dead-letters/replay", query, new byte[0], Timeseries.Replayed.class);
                stored += part.stored();
                failed += part.failed();
                conflicts += part.conflicts();
                left = part.left();
                if (left > 0 && !json()) {
                    terminal().note(Format.count(left, LETTER) + " left");
                }
            }
            report(stored, failed, conflicts);
        }

        private void report(long stored, long failed, long conflicts) {
            if (json()) {
                terminal()
                        .json(Json.object()
                                .with("stored", stored)
                                .with("failed", failed)
                                .with("conflicts", conflicts));
            } else {
                terminal().line("Stored " + Format.count(stored, LETTER) + ".");
            }
            if (failed + conflicts > 0) {
                throw new CommandException(
                        Format.count(failed + conflicts, LETTER) + " stayed open; " + command("list") + " says why."
                                + (conflicts == 0
                                        ? ""
                                        : " Of these, " + conflicts
                                                + " would replace a stored value, which --overwrite allows."));
            }
        }
    }

    @Command(
            name = "dismiss",
            description = "Gives up all open dead letters. They stay in their topic, but cannot be replayed any more.",
            footer = {"%nExamples:", "  slipway pipeline dead-letters dismiss"})
    static final class Dismiss extends Call {
        @Mixin
        private final Consent consent = new Consent();

        Dismiss(Context context) {
            super(context);
        }

        @Override
        protected void run() {
            QueryService sink = sink();
            Timeseries.OpenLetters found = open(sink, 1);
            long open = found.open();
            if (open > 0) {
                consent.require(
                        context(), () -> "Give up " + Format.count(open, LETTER) + "?", "nothing was dismissed");
            }
            Timeseries.Dismissed done = sink.send(
                    "POST",
                    "/dead-letters/dismiss",
                    Map.of("until", found.until()),
                    new byte[0],
                    Timeseries.Dismissed.class);
            if (json()) {
                terminal().json(done.json());
            } else {
                terminal().line("Dismissed " + Format.count(done.dismissed(), LETTER) + ".");
            }
        }
    }
}
