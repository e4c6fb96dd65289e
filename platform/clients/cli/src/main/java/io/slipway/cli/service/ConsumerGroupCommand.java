package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.Kafka;
import io.slipway.client.StatefulService;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The consumer groups of a Kafka service. */
@Command(
        name = "group",
        customSynopsis = "slipway service SERVICE group COMMAND",
        description = "Shows the consumer groups of a Kafka service with their lag, and resets their offsets.",
        mixinStandardHelpOptions = true,
        subcommands = {ConsumerGroupCommand.All.class, ConsumerGroupCommand.Show.class, ConsumerGroupReset.class},
        footer = {"%nExamples:", "  slipway service kafka group list", "  slipway service kafka group show billing"})
final class ConsumerGroupCommand extends PartCommand {
    /** What its commands have in common. */
    abstract static class Call extends PartCall {
        Call(Context context) {
            super(context);
        }

        @Override
        final String notFound() {
            return notKafka("commands for consumer groups");
        }

        /** A group can have any name, but reports only take these characters. */
        static Map<String, String> naming(String group) {
            return group.matches("[A-Za-z0-9._-]+")
                    ? Map.of("group", group)
                    : Map.of("group-hex", HexFormat.of().formatHex(group.getBytes(StandardCharsets.UTF_8)));
        }

        static String cell(Optional<Long> offset) {
            return offset.map(String::valueOf).orElse("-");
        }
    }

    @Command(
            name = "list",
            aliases = "ls",
            customSynopsis = "slipway service SERVICE group list [OPTIONS]",
            description = "Lists the consumer groups, and how many records each has not read.",
            footer = {"%nExamples:", "  slipway service kafka group list"})
    static final class All extends Call {
        All(Context context) {
            super(context);
        }

        @Override
        void run(StatefulService service) {
            List<Kafka.Group> groups =
                    service.report("groups", Map.of(), Kafka.Groups.class).groups();
            if (json()) {
                terminal().json(Json.records(groups));
            } else if (groups.isEmpty()) {
                terminal().line(name() + " has no consumer groups.");
            } else {
                Table table = new Table("GROUP", "STATE", "MEMBERS", "LAG", "TOPICS");
                for (Kafka.Group group : groups) {
                    table.row(
                            group.name(),
                            group.state(),
                            String.valueOf(group.members()),
                            String.valueOf(group.lag()),
                            String.join(",", group.topics()));
                }
                table.print(terminal());
            }
        }
    }

    @Command(
            name = "show",
            customSynopsis = "slipway service SERVICE group show [OPTIONS] GROUP",
            description = "Shows the offset, the lag and the member of a group in each partition.",
            footer = {"%nExamples:", "  slipway service kafka group show billing"})
    static final class Show extends Call {
        @Parameters(paramLabel = "GROUP", description = "Name of the group.")
        private String group = "";

        Show(Context context) {
            super(context);
        }

        @Override
        void run(StatefulService service) {
            Kafka.GroupDetails found = service.report("group", naming(group), Kafka.GroupDetails.class);
            if (json()) {
                terminal().json(found.json());
                return;
            }
            terminal()
                    .line(group + ": " + found.group().state() + ", "
                            + Format.count(found.group().members(), "member") + ", lag "
                            + found.group().lag());
            Table table = new Table("TOPIC", "PARTITION", "START", "OFFSET", "END", "LAG", "CLIENT", "HOST");
            for (Kafka.Assignment one : found.partitions()) {
                Kafka.Range range = one.position().range();
                table.row(
                        range.topic(),
                        String.valueOf(range.partition()),
                        String.valueOf(range.start()),
                        cell(one.position().offset()),
                        String.valueOf(range.end()),
                        String.valueOf(one.position().lag()),
                        one.member().map(Kafka.Member::client).orElse("-"),
                        one.member().map(Kafka.Member::host).orElse("-"));
            }
            table.print(terminal());
        }
    }
}
