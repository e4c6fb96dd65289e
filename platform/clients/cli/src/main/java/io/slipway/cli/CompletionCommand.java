package io.slipway.cli;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints scripts with which shells complete commands and options. */
@Command(
        name = "completion",
        description = "Prints a shell completion script for bash, zsh or fish.",
        mixinStandardHelpOptions = true,
        footer = {
            "%nExamples:",
            "  source <(slipway completion bash)                                  in this shell",
            "  slipway completion bash > ~/.local/share/bash-completion/completions/slipway",
            "  slipway completion zsh >> ~/.zshrc",
            "  slipway completion fish > ~/.config/fish/completions/slipway.fish"
        })
final class CompletionCommand implements Runnable {
    private static final String NAME = "slipway";

    private final Context context;

    @Parameters(paramLabel = "SHELL", description = "bash, zsh or fish.")
    private String shell = "";

    @Spec
    private CommandSpec spec = CommandSpec.create();

    CompletionCommand(Context context) {
        this.context = context;
    }

    @Override
    public void run() {
        CommandLine root = spec.root().commandLine();
        context.terminal()
                .line(
                        switch (shell) {
                            case "bash" -> AutoComplete.bash(NAME, root);
                            // zsh reads completions for bash with its own bashcompinit, which the script calls
                            case "zsh" -> "autoload -Uz compinit && compinit\n" + AutoComplete.bash(NAME, root);
                            case "fish" -> fish(root);
                            default ->
                                throw CommandException.usage(
                                        "unknown shell '" + shell + "': expected bash, zsh or fish.");
                        });
    }

    /** One rule for each word that can follow the previous words. */
    static String fish(CommandLine root) {
        StringBuilder script = new StringBuilder("complete -c " + NAME + " -f\n");
        rules(root, List.of(), script);
        return script.toString();
    }

    private static void rules(CommandLine command, List<String> path, StringBuilder script) {
        StringBuilder condition = new StringBuilder(path.isEmpty() ? "__fish_use_subcommand" : "");
        for (String word : path) {
            condition
                    .append(condition.isEmpty() ? "" : "; and ")
                    .append("__fish_seen_subcommand_from ")
                    .append(word);
        }
        Map<String, CommandLine> next = new LinkedHashMap<>(command.getSubcommands());
        next.values().removeIf(child -> child.getCommandSpec().usageMessage().hidden());
        if (!path.isEmpty() && !next.isEmpty()) {
            condition.append("; and not __fish_seen_subcommand_from ").append(String.join(" ", next.keySet()));
        }
        next.forEach((name, child) -> script.append(rule(condition, "-a " + name, child.getCommandSpec())));
        for (OptionSpec option : command.getCommandSpec().options()) {
            if (!option.hidden() && option.longestName().startsWith("--")) {
                script.append("complete -c " + NAME + " -n '")
                        .append(condition)
                        .append("' -l ")
                        .append(option.longestName().substring(2))
                        .append(option.arity().max() > 0 ? " -r" : "")
                        .append(description(option.description()));
            }
        }
        next.forEach((name, child) -> {
            List<String> below = new java.util.ArrayList<>(path);
            below.add(name);
            rules(child, below, script);
        });
    }

    private static String rule(StringBuilder condition, String what, CommandSpec child) {
        return "complete -c " + NAME + " -n '" + condition + "' " + what
                + description(child.usageMessage().description());
    }

    private static String description(String[] description) {
        String first = description.length == 0 ? "" : description[0];
        return first.isEmpty() ? "\n" : " -d '" + first.replace("\\", "\\\\").replace("'", "\\'") + "'\n";
    }
}
