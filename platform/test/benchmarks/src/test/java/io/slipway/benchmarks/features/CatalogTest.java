package io.slipway.benchmarks.features;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.cli.CommandTree;
import io.slipway.cli.connection.Context;
import io.slipway.node.command.Commands;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** A new command, route or page must be timed, or be listed with the reason why it is not. */
class CatalogTest {
    private static List<String> commands() {
        return leaves(CommandTree.commandLine(Context.ofProcess(), Commands.all(Map.of())))
                .toList();
    }

    private static Stream<String> leaves(CommandLine command) {
        return command.getSubcommands().isEmpty()
                ? Stream.of(command.getCommandSpec().qualifiedName().substring("slipway ".length()))
                : command.getSubcommands().values().stream().distinct().flatMap(CatalogTest::leaves);
    }

    @Test
    void coversEachCommand() {
        Catalog catalog = Catalog.of("commands.txt");

        assertThat(commands()).hasSizeGreaterThan(200).allMatch(catalog::covers, "is in commands.txt");
        assertThat(catalog.covers("app teleport")).isFalse();
    }

    @Test
    void omitsOnlyCommandsThatExist() {
        List<String> commands = commands();

        assertThat(Catalog.of("commands.txt").omitted())
                .flatMap(Catalog.Omission::names)
                .allMatch(name -> commands.stream().anyMatch(command -> (command + " ").startsWith(name + " ")));
    }

    @Test
    void coversEachRoute() {
        Catalog catalog = Catalog.routes();

        assertThat(Catalog.describedRoutes()).hasSizeGreaterThan(200).allMatch(catalog::covers, "is in routes.txt");
        assertThat(catalog.covers("GET /v3/things/{id}")).isFalse();
    }

    @Test
    void coversEachPage() {
        List<String> pages = Pattern.compile("(?m)^  (\\w+): \\{.* load: ")
                .matcher(Catalog.resource("/io/slipway/ui/main.js"))
                .results()
                .map(page -> "/ui/" + page.group(1))
                .toList();
        Catalog catalog = Catalog.of("pages.txt");

        assertThat(pages)
                .hasSizeGreaterThan(15)
                .allMatch(page -> catalog.covers(page) || catalog.covers(page + "/{id}"), "is in pages.txt");
    }
}
