package io.slipway.cli;

import io.slipway.cli.command.CommandErrors;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.runtime.process.Subprocess;
import io.slipway.runtime.words.SearchIndex;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * {@code slipway help TOPIC}: shows a page of the manual.
 *
 * @param folder has the texts, and the file {@code names} that maps words to them
 */
record HelpTopics(Context context, Path folder) {
    private static final int SUGGESTIONS = 5;
    private static final String PAGER = "if [ -n \"${PAGER:-}\" ]; then eval \"$PAGER\";"
            + " elif command -v less >/dev/null; then less -FX; else cat; fi";

    static HelpTopics ofProcess(Context context) {
        return new HelpTopics(context, Path.of(System.getProperty("slipway.dist", "."), "manual", "text"));
    }

    /**
     * Returns the exit code. The topic may also be written as messages name it: {@code docs/cluster/install.md}.
     */
    int show(String topic) {
        String word = topic.toLowerCase(Locale.ROOT).strip().replaceAll("^/?docs/|\\.(md|html)(#.*)?$", "");
        try {
            Map<String, String> names = names();
            String plain = word.replace(' ', '-');
            String name = find(plain, names);
            if (name == null) {
                return search(topic);
            }
            print(folder.resolve(name + ".txt"));
            return 0;
        } catch (IOException | UncheckedIOException e) {
            return failed(new CommandException("cannot read the manual in " + folder + "; install Slipway again"));
        }
    }

    /** Names the page that the word would show if it were no command. */
    void mention(String word) {
        try {
            String name = find(word, names());
            if (name != null && !name.equals(word)) {
                context.terminal().note("The manual has a page on this: slipway help " + name);
            }
        } catch (IOException e) {
            // The help of a command does not depend on the manual.
        }
    }

    private int failed(CommandException failure) {
        return CommandErrors.report(
                context.terminal(),
                context.environment(),
                "slipway",
                failure,
                String.valueOf(failure.getMessage()),
                false);
    }

    private static @Nullable String find(String word, Map<String, String> names) {
        return names.getOrDefault(word, names.get(word + "s"));
    }

    private Map<String, String> names() throws IOException {
        Map<String, String> names = new LinkedHashMap<>();
        for (String line : Files.readAllLines(folder.resolve("names"))) {
            names.put(line.substring(0, line.indexOf(' ')), line.substring(line.indexOf(' ') + 1));
        }
        return names;
    }

    /** Several words are a question, and one word is a wrong name. */
    private int search(String topic) throws IOException {
        String best = new SearchIndex(Files.readString(folder.resolve("search-index")))
                .search(topic).stream()
                        .limit(SUGGESTIONS)
                        .map(section ->
                                "\n  %-28s %s".formatted(section.address().replaceFirst("#.*", ""), section.title()))
                        .collect(Collectors.joining());
        if (!best.isEmpty() && topic.strip().contains(" ")) {
            context.terminal().line("These sections fit best; 'slipway help TOPIC' shows one:" + best);
            return 0;
        }
        return failed(CommandException.usage("there is no command or topic '" + topic + "'."
                + (best.isEmpty() ? " " : " These topics have a section that fits:" + best + "\n")
                + "'slipway help topics' lists all topics, and 'slipway help all' all commands."));
    }

    private void print(Path text) throws IOException {
        String content = Files.readString(text);
        Subprocess pager = Subprocess.of("sh", "-c", PAGER).input(content).inheritOutput();
        if (!context.terminal().screen() || !pager.run().ok()) {
            context.terminal().line(content);
        }
    }
}
