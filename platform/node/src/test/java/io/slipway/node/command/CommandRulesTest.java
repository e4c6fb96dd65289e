package io.slipway.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** Walks all commands: they follow the same rules, and have all that a release has had. */
class CommandRulesTest {
    private static final Map<String, CommandLine> NOUNS =
            CommandPageTest.nouns().stream().collect(Collectors.toMap(CommandLine::getCommandName, noun -> noun));

    /** Those of the installer are another program's. */
    private static List<CommandSpec> all() {
        return NOUNS.values().stream()
                .filter(noun -> !noun.getCommandName().equals("install"))
                .flatMap(CommandRulesTest::withVerbs)
                .map(CommandLine::getCommandSpec)
                .toList();
    }

    private static Stream<CommandLine> withVerbs(CommandLine line) {
        return Stream.concat(
                Stream.of(line),
                line.getSubcommands().values().stream().distinct().flatMap(CommandRulesTest::withVerbs));
    }

    private static Optional<CommandSpec> find(String words) {
        List<String> path = List.of(words.split(" ", -1));
        Optional<CommandLine> found = Optional.ofNullable(NOUNS.get(path.get(0)));
        for (String word : path.subList(1, path.size())) {
            found = found.map(line -> line.getSubcommands().get(word));
        }
        return found.map(CommandLine::getCommandSpec);
    }

    private static Set<String> options(String words) {
        return find(words).map(spec -> spec.optionsMap().keySet()).orElse(Set.of());
    }

    /** The list was taken from the command reference of the last release. */
    @Test
    void everyReleasedCommandAndOptionExists() throws IOException {
        List<String> released =
                Files.readAllLines(Checkout.path("platform/node/src/test/resources/released-commands.txt"));

        assertThat(released).hasSizeGreaterThan(150).allSatisfy(line -> {
            String command = line.substring(0, line.indexOf(':'));
            assertThat(find(command)).as(command).isPresent();
            assertThat(options(command))
                    .as(command)
                    .containsAll(Stream.of(line.split(" ", -1))
                            .filter(word -> word.startsWith("-"))
                            .toList());
        });
    }

    @Test
    void noCommandOrOptionIsHidden() {
        assertThat(all()).allSatisfy(command -> {
            assertThat(command.usageMessage().hidden())
                    .as(command.qualifiedName())
                    .isFalse();
            assertThat(command.options()).as(command.qualifiedName()).noneMatch(ArgSpec::hidden);
        });
    }

    /** {@code DeletionTest} shows that those with the option need it. */
    @Test
    void onlyWhatDeletesNoDataIsRemovedWithoutYes() {
        assertThat(all())
                .filteredOn(command -> command.name()
                        .matches("remove|delete|uninstall|unload|dismiss|replace|import|restore|reset|forget"))
                .filteredOn(command -> !command.optionsMap().containsKey("--yes"))
                .extracting(command -> command.qualifiedName().replace("slipway ", ""))
                .containsExactlyInAnyOrder(
                        "alert remove",
                        "auth sso remove",
                        "auth user remove",
                        "bundle import",
                        "cluster remove",
                        "folder forget",
                        "import",
                        "job remove",
                        "master remove",
                        "package repo remove",
                        "policy reset",
                        "quota remove",
                        "restore");
    }

    @Test
    void podsHaveTheVerbsAndOptionsOfApps() {
        Set<String> verbs = find("app").orElseThrow().subcommands().keySet();

        assertThat(find("pod").orElseThrow().subcommands().keySet()).containsExactlyInAnyOrderElementsOf(verbs);
        assertThat(verbs)
                .filteredOn(verb -> !verb.matches("list|ls"))
                .allSatisfy(verb -> assertThat(options("pod " + verb)).isEqualTo(options("app " + verb)));
    }

    @Test
    void jobsHaveTheVerbsOfAppsThatNeedNoInstances() {
        assertThat(find("job").orElseThrow().subcommands())
                .containsKeys(
                        "list show status add update remove history stop log tasks top exec files cp".split(" ", -1));
    }

    @Test
    void eachActHasOneVerbEverywhere() {
        Map<String, String> usual =
                Map.of("create", "add", "delete", "remove", "uninstall", "remove", "describe", "show");

        assertThat(all())
                .allSatisfy(noun -> usual.forEach((other, verb) -> {
                    if (noun.subcommands().containsKey(other)) {
                        assertThat(noun.subcommands()).as(noun.qualifiedName()).containsKey(verb);
                    }
                }));
    }

    @Test
    void eachPurposeHasOneOptionEverywhere() {
        Map<String, String> implies = Map.of(
                "--lines", "--limit",
                "--last", "--limit",
                "--limit", "-n",
                "--follow", "-f",
                "--task", "--instance",
                "--agent", "--node",
                "--app-id", "--service",
                "--wipe", "--yes");

        assertThat(all())
                .allSatisfy(command -> implies.forEach((one, other) -> {
                    if (command.optionsMap().containsKey(one)) {
                        assertThat(command.optionsMap())
                                .as(command.qualifiedName())
                                .containsKey(other);
                    }
                }));
    }

    /** A program of Spark runs for as long as it takes. */
    @Test
    void everyWaitHasATimeLimit() {
        assertThat(all())
                .filteredOn(command -> command.optionsMap().containsKey("--wait"))
                .filteredOn(command -> !command.optionsMap().containsKey("--timeout"))
                .extracting(CommandSpec::qualifiedName)
                .containsExactly("slipway spark submit");
    }

    @Test
    void theHelpHasEveryCommandUnderAHeading() {
        String help = find("app").orElseThrow().root().commandLine().getUsageMessage();

        assertThat(NOUNS.keySet()).allSatisfy(name -> assertThat(help).contains("\n  " + name + " "));
        assertThat(help).containsSubsequence("Daily work:", "  app ", "Starting a cluster:", "  master ");
    }
}
