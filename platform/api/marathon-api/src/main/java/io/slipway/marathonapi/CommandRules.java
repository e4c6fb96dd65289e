package io.slipway.marathonapi;

import io.slipway.marathonapi.ValidationFailure.Violation;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Limits for the length of the command line and environment of apps and containers. Linux does not start a program
 * above these limits ("Argument list too long"), so every task would fail.
 *
 * @see <a href="https://man7.org/linux/man-pages/man2/execve.2.html">execve(2), limits on size of arguments</a>
 */
final class CommandRules {
    /** One argument, or one variable with its name and the equals sign. */
    static final int ONE_MAX = 131_071;

    /** All arguments and variables: 2 MiB, minus room for the variables that the scheduler and the agent set. */
    static final int ALL_MAX = 2 * 1024 * 1024 - 16 * 1024;

    /** Each one also needs a NUL byte and a pointer. */
    private static final int EACH = 9;

    private final List<Violation> violations;
    private long all;

    private CommandRules(List<Violation> violations) {
        this.violations = violations;
    }

    static void check(AppDefinition app, Layout layout, List<Violation> violations) {
        CommandRules rules = new CommandRules(violations);
        rules.command(layout.task() + "/cmd", app.cmd(), layout.task() + "/args", app.args());
        rules.variables(layout.task() + "/env/", app.env());
        rules.labels(app.labels());
        rules.total(layout.whole(), "cmd, args, env and short labels");
    }

    /** @param path of the container */
    static void check(PodDefinition pod, PodContainer container, String path, List<Violation> violations) {
        CommandRules rules = new CommandRules(violations);
        PodContainer.Command command = container.command();
        if (command != null) {
            rules.command(path + "/exec/command/shell", command.shell(), path + "/exec/command/argv", command.argv());
        }
        Map<String, EnvValue> shared = new LinkedHashMap<>(pod.environment());
        shared.keySet().removeAll(container.environment().keySet());
        rules.variables("/environment/", shared);
        rules.variables(path + "/environment/", container.environment());
        rules.labels(pod.labels());
        rules.total(path, "command, environment and short labels");
    }

    private void command(String textPath, @Nullable String text, String listPath, List<String> list) {
        if (text != null) {
            one(textPath, text, 0);
        }
        for (int i = 0; i < list.size(); i++) {
            one(listPath + "(" + i + ")", list.get(i), 0);
        }
    }

    private void variables(String path, Map<String, EnvValue> variables) {
        variables.forEach((name, value) -> {
            if (value instanceof EnvValue.Text text) {
                one(path + name, text.value(), length(name) + 1);
            }
        });
    }

    private void total(String path, String parts) {
        if (all > ALL_MAX) {
            violations.add(new Violation(
                    path,
                    String.format(
                            Locale.ROOT,
                            "%s have %,d bytes in total; Linux limits the arguments and environment of a program to"
                                    + " %,d. Fetch large values as files instead",
                            parts,
                            all,
                            ALL_MAX)));
        }
    }

    /** Tasks get one variable for each short label, and one more with the names of all short labels. */
    private void labels(Map<String, String> labels) {
        int names = "MARATHON_APP_LABELS".length();
        for (Map.Entry<String, String> label : labels.entrySet()) {
            if (label.getKey().length() < 493 && label.getValue().length() < 512) {
                int name = length(label.getKey()) + 1;
                names += name;
                all += "MARATHON_APP_LABEL_".length() + name + length(label.getValue()) + EACH;
            }
        }
        all += names;
        if (names > ONE_MAX) {
            violations.add(new Violation(
                    "/labels",
                    String.format(
                            Locale.ROOT,
                            "have names of %,d bytes in total; the limit is %,d, because tasks get them in"
                                    + " MARATHON_APP_LABELS",
                            names,
                            ONE_MAX)));
        }
    }

    private void one(String path, String text, int more) {
        int bytes = length(text) + more;
        all += bytes + EACH;
        if (bytes > ONE_MAX) {
            violations.add(new Violation(
                    path,
                    String.format(
                            Locale.ROOT,
                            "has %,d bytes; Linux limits one argument or variable to %,d. Fetch it as a file instead",
                            bytes,
                            ONE_MAX)));
        }
    }

    private static int length(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
