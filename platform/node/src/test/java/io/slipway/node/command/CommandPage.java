package io.slipway.node.command;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Writes the command reference, docs/reference/commands.md, from the command tree. */
final class CommandPage {
    /** Options that many commands share, described once. */
    private static final Set<String> COMMON = Set.of("--url", "--token-file", "--json", "--help", "--version");

    /** Of the installer's phases. */
    private static final Set<String> PHASES =
            Set.of("--file", "--local", "--accept-new-host-keys", "--ask-sudo-password");

    private static final String DEFAULT = "Default: ";

    private final StringBuilder page = new StringBuilder();

    /** The classes of the commands of apps, which pods and jobs use too. */
    private final Set<Class<?>> ofApps = new HashSet<>();

    private CommandPage() {}

    /**
     * The whole page.
     *
     * @param introduction the text before the list of contents
     */
    static String of(String introduction, List<CommandLine> nouns) {
        CommandPage written = new CommandPage();
        written.page.append(introduction).append("\n## Contents\n\n| command | subcommands |\n|---|---|\n");
        nouns.forEach(written::contents);
        written.common(nouns);
        nouns.forEach(noun -> written.command(noun, "##"));
        return written.page.toString();
    }

    private void contents(CommandLine noun) {
        String verbs = leaves(noun)
                .filter(leaf -> leaf != noun)
                .map(leaf -> link(leaf, noun))
                .collect(Collectors.joining(", "));
        page.append("| ").append(link(noun, noun.getParent())).append(" | ").append(verbs);
        page.append(verbs.isEmpty() ? "|\n" : " |\n");
    }

    /** Each shared option once, as the first command has it that has all of them. */
    private void common(List<CommandLine> nouns) {
        page.append("\n## Common options\n\nMost commands have these options:\n");
        shared(nouns, "status", COMMON);
        page.append("\nMost subcommands of `slipway install` also have these:\n");
        shared(nouns, "install", PHASES);
    }

    private void shared(List<CommandLine> nouns, String noun, Set<String> names) {
        CommandSpec spec = nouns.stream()
                .map(CommandLine::getCommandSpec)
                .filter(one -> one.name().equals(noun))
                .findFirst()
                .orElseThrow();
        rows(spec.options().stream()
                .filter(option -> names.contains(option.longestName()))
                .map(option -> row(names(option), option))
                .toList());
    }

    private static Stream<CommandLine> leaves(CommandLine line) {
        return line.getSubcommands().isEmpty() ? Stream.of(line) : verbs(line).flatMap(CommandPage::leaves);
    }

    /** Each once, whatever other names it has. */
    private static Stream<CommandLine> verbs(CommandLine line) {
        return line.getSubcommands().values().stream()
                .distinct()
                .filter(verb -> !verb.getCommandSpec().usageMessage().hidden());
    }

    private static String link(CommandLine line, CommandLine above) {
        String name = name(line.getCommandSpec());
        String shown = name.substring(
                        Math.min(name.length(), name(above.getCommandSpec()).length()))
                .strip();
        return "[" + shown + "](#" + name.replace(' ', '-') + ")";
    }

    /** The command without the program's name. */
    private static String name(CommandSpec spec) {
        return spec.qualifiedName().replaceFirst("^slipway ?", "");
    }

    private void command(CommandLine line, String heading) {
        CommandSpec spec = line.getCommandSpec();
        page.append('\n').append(heading).append(' ').append(name(spec)).append("\n\n");
        if (name(spec).startsWith("app ")) {
            ofApps.add(spec.userObject().getClass());
        } else if (spec.userObject() != null
                && ofApps.contains(spec.userObject().getClass())) {
            page.append("As [app " + spec.name() + "](#app-" + spec.name() + ").\n");
            return;
        }
        page.append(plain(String.join(" ", spec.usageMessage().description()))).append('\n');
        if (!spec.args().stream().allMatch(CommandPage::isCommon)) {
            page.append("\n`").append(synopsis(spec)).append("`\n");
        }
        table(spec);
        footer(spec.usageMessage().footer());
        verbs(line).forEach(verb -> command(verb, "###"));
    }

    /** A command with nothing but common options needs no synopsis: its examples show it. */
    private static boolean isCommon(ArgSpec argument) {
        return argument instanceof OptionSpec option && COMMON.contains(option.longestName());
    }

    /** The names of a command and those above it, with the arguments that go between them. */
    private static String path(CommandSpec spec) {
        if (spec.parent() == null) {
            return spec.name();
        }
        String above = spec.parent().positionalParameters().stream()
                .filter(PositionalParamSpec::required)
                .map(parameter -> " " + parameter.paramLabel())
                .collect(Collectors.joining());
        return path(spec.parent()) + above + " " + spec.name();
    }

    private static String synopsis(CommandSpec spec) {
        List<String> words = new ArrayList<>(List.of(path(spec)));
        spec.positionalParameters().stream()
                .filter(one -> !one.hidden())
                .map(CommandPage::argument)
                .forEach(words::add);
        words.add("[OPTIONS]");
        return String.join(" ", words);
    }

    private static String argument(PositionalParamSpec parameter) {
        String name = parameter.paramLabel() + (parameter.arity().max() > 1 ? "..." : "");
        return parameter.required() ? name : "[" + name + "]";
    }

    /** Options that no other page or section describes. */
    private static List<OptionSpec> own(CommandSpec spec) {
        boolean phase = spec.qualifiedName().startsWith("slipway install")
                && !spec.name().equals("init");
        return spec.options().stream()
                .filter(option -> !option.hidden())
                .filter(option -> !COMMON.contains(option.longestName()))
                .filter(option -> !phase || !PHASES.contains(option.longestName()))
                .filter(option -> !(spec.userObject() instanceof RoleCommand)
                        || option.longestName().equals("--config"))
                .toList();
    }

    private void table(CommandSpec spec) {
        List<String> rows = new ArrayList<>();
        spec.positionalParameters().stream()
                .filter(one -> !one.hidden())
                .forEach(one -> rows.add(row("`" + one.paramLabel().replace("|", "\\|") + "`", one)));
        own(spec).forEach(one -> rows.add(row(names(one), one)));
        rows(rows);
    }

    private void rows(List<String> rows) {
        if (!rows.isEmpty()) {
            page.append("\n| argument or option | meaning | default |\n|---|---|---|\n");
            rows.forEach(page::append);
        }
    }

    private static String names(OptionSpec option) {
        String value = option.arity().max() == 0 ? "" : " " + option.paramLabel();
        return "`" + String.join("`, `", option.names()) + value + "`";
    }

    /** Defaults are a part of the help text; the table has a column for them. */
    private static String row(String name, ArgSpec argument) {
        String text = plain(String.join(" ", argument.description()));
        String otherwise = "";
        int begin = text.lastIndexOf(DEFAULT);
        if (begin >= 0) {
            otherwise = text.substring(begin + DEFAULT.length()).replaceFirst("[.]$", "");
            text = text.substring(0, begin).strip();
        }
        String cells = "| " + name + " | " + text.replace("|", "\\|") + " | " + otherwise.replace("|", "\\|");
        return cells + (otherwise.isEmpty() ? "|\n" : " |\n");
    }

    /** Examples are lines that begin with spaces. */
    private void footer(String[] lines) {
        boolean code = false;
        for (String line : Arrays.stream(lines)
                .map(CommandPage::text)
                .flatMap(String::lines)
                .toList()) {
            boolean example = line.startsWith("  ");
            if (example != code) {
                page.append(code ? "```\n" : "\n```text\n");
                code = example;
            }
            if (example) {
                page.append(line.substring(2)).append('\n');
            } else if (!line.isBlank() && !line.equals("Examples:")) {
                page.append('\n').append(plain(line)).append('\n');
            }
        }
        page.append(code ? "```\n" : "");
    }

    private static String text(String format) {
        return Ansi.OFF.string(String.format(format));
    }

    /** Commands as code; words in angle brackets are no tags of HTML. */
    private static String plain(String format) {
        return text(format)
                .replaceAll("'(slipway [^']*)'", "`$1`")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .strip();
    }
}
