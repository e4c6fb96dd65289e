package io.slipway.agent.container.process;

import io.slipway.runtime.text.ShellQuote;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Sets variables in POSIX shells. */
final class ShellText {
    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    /** Variables that shells reserve: setting them fails, or changes how the shell reads scripts. */
    private static final Set<String> RESERVED = Set.of(
            "_",
            "PWD",
            "OLDPWD",
            "SHLVL",
            "IFS",
            "OPTIND",
            "OPTARG",
            "OPTERR",
            "PPID",
            "UID",
            "EUID",
            "GROUPS",
            "RANDOM",
            "SRANDOM",
            "SECONDS",
            "EPOCHSECONDS",
            "EPOCHREALTIME",
            "LINENO",
            "SHELLOPTS",
            "BASHOPTS",
            "BASHPID",
            "BASH_VERSINFO",
            "BASH_ARGV",
            "BASH_ARGC",
            "BASH_LINENO",
            "BASH_SOURCE",
            "BASH_COMMAND",
            "FUNCNAME",
            "DIRSTACK",
            "HISTCMD",
            "PIPESTATUS",
            "POSIXLY_CORRECT",
            "ENV",
            "PS4");

    private ShellText() {}

    /** Whether a shell can set a variable of this name. Others can be passed as arguments of {@code env}. */
    static boolean canSet(String name) {
        return NAME.matcher(name).matches() && !RESERVED.contains(name);
    }

    /**
     * A script that exports {@code environment}. For names that a shell cannot set, it puts {@code env} with these
     * variables before the command in the positional parameters.
     */
    static String exports(Map<String, String> environment) {
        StringBuilder script = new StringBuilder();
        List<String> others = new ArrayList<>();
        environment.forEach((name, value) -> {
            if (canSet(name)) {
                script.append("export ")
                        .append(name)
                        .append('=')
                        .append(ShellQuote.always(value))
                        .append('\n');
            } else {
                others.add(ShellQuote.always(name + "=" + value));
            }
        });
        if (!others.isEmpty()) {
            script.append("set -- /usr/bin/env ")
                    .append(String.join(" ", others))
                    .append(" \"$@\"\n");
        }
        return script.toString();
    }
}
