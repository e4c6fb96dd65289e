package io.slipway.cli.service;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Kafka;
import io.slipway.client.StatefulService;
import io.slipway.runtime.text.Format;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Moves the offsets of a consumer group to exactly those that it has shown. */
@Command(
        name = "reset",
        customSynopsis = "slipway service SERVICE group reset [OPTIONS] GROUP --to TARGET",
        description = "Makes a group read records of a topic again, or skip them. Shows the new offsets and asks first."
                + " Its consumers must be stopped.",
        footer = {
            "%nExamples:",
            "  slipway service kafka group reset billing --to earliest --dry-run",
            "  slipway service kafka group reset billing --to 2026-01-31T00:00:00Z",
            "  slipway service kafka group reset billing --partition 2 --to +1"
        })
final class ConsumerGroupReset extends ConsumerGroupCommand.Call {
    @Parameters(paramLabel = "GROUP", description = "Name of the group.")
    private String group = "";

    @Option(
            names = "--to",
            required = true,
            paramLabel = "TARGET",
            description = "earliest, latest, a time, an offset, or +N or -N records from the present offset.")
    private String to = "";

    @Option(names = "--topic", paramLabel = "TOPIC", description = "The topic. Default: the only one of the group.")
    private @Nullable String topic;

    @Option(names = "--partition", paramLabel = "N", description = "Only this partition.")
    private @Nullable Integer partition;

    @Option(names = "--dry-run", description = "Only show the new offsets.")
    private boolean dryRun;

    @Mixin
    private Consent consent = new Consent();

    ConsumerGroupReset(Context context) {
        super(context);
    }

    @Override
    void run(StatefulService service) {
        Kafka.ResetPlan preview = service.report("group-reset", question(), Kafka.ResetPlan.class);
        List<Kafka.Move> moves = preview.partitions();
        long members = preview.members();
        if (members > 0 && !dryRun) {
            throw new CommandException("the group " + group + " is active, with " + Format.count(members, "member")
                    + "; stop its consumers first. 'slipway service " + name() + " group show " + group
                    + "' lists them.");
        }
        if (!json()) {
            show(moves);
        } else if (dryRun) {
            terminal().json(preview.json());
        }
        if (dryRun) {
            return;
        }
        consent.require(context(), () -> "Reset the group " + group + "?", "nothing was reset");
        Map<String, String> parameters = new LinkedHashMap<>(naming(group));
        parameters.put("topic", preview.topic());
        parameters.put(
                "offsets",
                moves.stream()
                        .map(one -> one.position().range().partition() + "=" + one.newOffset())
                        .collect(Collectors.joining(",")));
        change(service, "group-reset", parameters, "the group " + group);
    }

    private Map<String, String> question() {
        Map<String, String> question = new LinkedHashMap<>(naming(group));
        question.put("to", target());
        if (topic != null) {
            if (!topic.matches("[A-Za-z0-9._-]+")) {
                throw CommandException.usage("--topic is '" + topic + "', expected the name of one topic.");
            }
            question.put("topic", topic);
        }
        if (partition != null) {
            question.put("partition", partition.toString());
        }
        return question;
    }

    private String target() {
        if (to.matches("earliest|latest")) {
            return to;
        }
        if (to.matches("[+-]?[0-9]{1,18}")) {
            return (Character.isDigit(to.charAt(0)) ? "offset." : "shift.") + Long.parseLong(to);
        }
        try {
            return "time." + Math.max(0, Instant.parse(to).toEpochMilli());
        } catch (DateTimeException | ArithmeticException e) {
            throw CommandException.usage("--to is '" + to
                    + "', expected earliest, latest, a time such as 2026-01-31T00:00:00Z, an offset, +N or -N.");
        }
    }

    private void show(List<Kafka.Move> moves) {
        Table table = new Table("TOPIC", "PARTITION", "OFFSET", "NEW OFFSET", "READ AGAIN", "SKIPPED");
        for (Kafka.Move one : moves) {
            table.row(
                    one.position().range().topic(),
                    String.valueOf(one.position().range().partition()),
                    cell(one.position().offset()),
                    String.valueOf(one.newOffset()),
                    String.valueOf(one.repeated()),
                    String.valueOf(one.skipped()));
        }
        table.print(terminal());
    }
}
