package io.slipway.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;

/** The list of commands in {@code slipway help all}: in groups, with the daily ones first. */
final class Headings {
    private static final List<Group> GROUPS = List.of(
            new Group("Daily work", "up deploy apply validate status health app job release secret package open"),
            new Group("Finding a cause", "events history top capacity port-forward diagnose"),
            new Group(
                    "More for apps", "pod group deployment volume import export folder preview image network vip edge"),
            new Group("Data and builds", "service pipeline spark ci"),
            new Group("Starting a cluster", "demo install master agent config restore bundle"),
            new Group("Running a cluster", "node backup alert team quota policy auth audit"),
            new Group("This program", "cluster version completion"));

    private Headings() {}

    private record Group(String heading, String commands) {}

    static void addTo(CommandLine root) {
        root.getCommandSpec().usageMessage().commandListHeading("");
        root.getHelpSectionMap().put(CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST, Headings::list);
    }

    private static String list(Help help) {
        StringBuilder text = new StringBuilder();
        for (Group group : GROUPS) {
            Map<String, Help> commands = new LinkedHashMap<>();
            Stream.of(group.commands().split(" ", -1))
                    .filter(help.subcommands()::containsKey)
                    .forEach(name -> commands.put(name, help.subcommands().get(name)));
            if (!commands.isEmpty()) {
                text.append("\n").append(group.heading()).append(":\n").append(help.commandList(commands));
            }
        }
        return text.toString();
    }
}
