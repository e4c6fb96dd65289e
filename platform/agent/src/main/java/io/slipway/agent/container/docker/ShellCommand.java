package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Lets a shell command in a container stop like one outside: its whole process group gets the signal, and the container
 * lasts until that group is empty. Left alone, a shell ignores the signal if it is the first process, and otherwise
 * ends at once and takes the container with it. Pure.
 */
final class ShellCommand {
    private static final Pattern SHELL = Pattern.compile("(.*/)?(a|ba|da)?sh");

    /** What makes room for its program, or starts one that has to be the first process. */
    private static final Pattern STAYS_FIRST = Pattern.compile("\\bexec\\s+[^\\s<>0-9]|/(init|my_init|systemd)(\\s|$)");

    /**
     * Engines cannot tell their init process to signal a group, so it runs a second time. The arguments are {@link
     * #WAIT} and those of that script.
     */
    private static final String START = """
        for slipway_init in /sbin/docker-init /run/podman-init /dev/init; do
          [ -x $slipway_init ] && export TINI_SUBREAPER=1 && exec $slipway_init -g -- "$0" -c "$@"
        done
        shift 2
        exec "$@"
        """;

    /**
     * The arguments are the stop signal and the command. That runs in the foreground, because in the background it
     * would ignore SIGINT and SIGQUIT. It looks twice, because a process may start another and end during one look.
     */
    private static final String WAIT = """
        unset TINI_SUBREAPER
        exec 3>&2 2>/dev/null
        trap : HUP INT QUIT TERM USR1 USR2
        command trap slipway_stops=1 "$0"
        (exec "$@" 2>&3 3>&-)
        code=$?
        busy() {
          for file in /proc/[0-9]*/stat; do
            read -r stat <$file && set -- ${stat##*) } &&
              [ "$3" = $$ ] && [ "$1" != Z ] && [ "${stat%% *}" != $$ ] && return 0
          done
          return 1
        }
        while [ "$slipway_stops" ] && { busy || busy; }; do sleep 0.1 || sleep 1; done
        exit $code
        """;

    private ShellCommand() {}

    /**
     * Changes a request that runs a shell command, unless it refuses the engine's init process.
     *
     * @param image the configuration of its image
     */
    static void supervise(ObjectNode request, JsonNode image) {
        List<String> command = command(request, image);
        ObjectNode host = request.withObject("/HostConfig");
        if (command.isEmpty()
                || !SHELL.matcher(command.get(0)).matches()
                || !host.path("Init").asBoolean(isScript(command))) {
            return;
        }
        String signal =
                request.path("StopSignal").asText(image.path("StopSignal").asText(""));
        String name =
                signal.isEmpty() ? "TERM" : signal.toUpperCase(Locale.ROOT).replaceFirst("^SIG", "");
        host.put("Init", true);
        request.set("Entrypoint", Json.texts(List.of(command.get(0), "-c", START, command.get(0), WAIT, name)));
        request.set("Cmd", Json.texts(command));
    }

    private static boolean isScript(List<String> command) {
        return command.size() > 2
                && command.get(1).matches("-[a-z]*c[a-z]*")
                && !STAYS_FIRST.matcher(command.get(2)).find();
    }

    /** Another entry point drops the image's arguments. */
    private static List<String> command(JsonNode request, JsonNode image) {
        boolean replaced = request.has("Entrypoint");
        List<String> words = new ArrayList<>();
        (replaced ? request : image).path("Entrypoint").forEach(word -> words.add(word.asText()));
        (replaced || request.has("Cmd") ? request : image).path("Cmd").forEach(word -> words.add(word.asText()));
        return words;
    }
}
