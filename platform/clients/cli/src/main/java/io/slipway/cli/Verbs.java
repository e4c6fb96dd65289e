package io.slipway.cli;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Lets every command be called by all usual words for its act, so that {@code remove} also works for secrets. */
final class Verbs {
    /** The first word of each is the one that the manual promises everywhere. */
    private static final List<List<String>> ACTS = List.of(
            List.of("list", "ls"),
            List.of("show", "describe"),
            List.of("add", "create"),
            List.of("remove", "rm", "delete"),
            List.of("log", "logs"));

    private Verbs() {}

    /** Adds the aliases to all commands below this one. */
    static void complete(CommandLine noun) {
        Map<String, CommandLine> verbs = noun.getSubcommands();
        for (List<String> words : ACTS) {
            List<CommandLine> found = words.stream()
                    .map(verbs::get)
                    .filter(Objects::nonNull)
                    .distinct()
                    .toList();
            if (found.size() == 1) {
                CommandSpec verb = found.get(0).getCommandSpec();
                verb.aliases(Stream.concat(words.stream(), Stream.of(verb.aliases()))
                        .filter(word -> !word.equals(verb.name()))
                        .distinct()
                        .toArray(String[]::new));
            }
        }
        verbs.values().stream().distinct().toList().forEach(Verbs::complete);
    }
}
