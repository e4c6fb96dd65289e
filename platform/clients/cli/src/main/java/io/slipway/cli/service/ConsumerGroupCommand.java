package io.slipway.cli.service;

import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Table;
import io.slipway.client.StatefulService;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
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

        static String cell(Json row, String number) {
            return row.get(number).number().map(String::valueOf).orElse("-");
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
            Json groups = service.report("groups", Map.of()).get("groups");
            if (json()) {
                terminal().json(groups);
            } else if (groups.items().isEmpty()) {
                terminal().line(name() + " has no consumer groups.");
            } else {
                Table table = new Table("GROUP", "STATE", "MEMBERS", "LAG", "TOPICS");
                for (Json group : groups.items()) {
                    table.row(
                            group.get("name").text(""),
                            group.get("state").text(""),
                            cell(group, "members"),
                            cell(group, "lag"),
                            String.join(",", group.get("topics").texts()));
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
            Json found = service.report("group", naming(group));
            if (json()) {
                terminal().json(found);
                return;
            }
            terminal()
                    .line(group + ": " + found.get("state").text("") + ", "
                            + Format.count(found.get("members").number(0), "member") + ", lag " + cell(found, "lag"));
            Table table = new Table("TOPIC", "PARTITION", "START", "OFFSET", "END", "LAG", "CLIENT", "HOST");
            for (Json one : found.get("partitions").items()) {
                table.row(
                        one.get("topic").text(""),
                        cell(one, "partition"),
                        cell(one, "start"),
                        cell(one, "offset"),
                        cell(one, "end"),
                        cell(one, "lag"),
                        one.at("member", "client").text("-"),
                        one.at("member", "host").text("-"));
            }
            table.print(terminal());
        }
    }
}
