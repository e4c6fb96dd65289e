package io.slipway.deploy.watch;

import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import java.util.ArrayList;
import java.util.List;

/**
 * The last output of a task on one of its streams. It usually shows why the task failed.
 *
 * @param file {@code stderr} or {@code stdout}
 * @param lines unchanged, without blank lines; escape them before printing
 */
public record LastOutput(String file, List<String> lines) {
    /** The prefix of lines that the agent writes to the standard error of a task. */
    public static final String AGENT_PREFIX = "[slipway ";

    /** How many lines of each stream are searched for the program's own lines. */
    private static final int LINES_READ = 500;

    /** Copies the list. */
    public LastOutput {
        lines = List.copyOf(lines);
    }

    /**
     * The last lines of both streams, without the agent's own lines: many programs write errors to standard output, and
     * something else to standard error. The agent's lines are returned if there are no others.
     *
     * @param count maximum number of lines for each stream
     */
    public static List<LastOutput> of(SlipwayClient client, String agentId, String taskId, int count) {
        if (agentId.isEmpty()) {
            return List.of();
        }
        List<LastOutput> outputs = new ArrayList<>();
        List<String> agents = new ArrayList<>();
        for (String file : List.of("stderr", "stdout")) {
            List<String> own = new ArrayList<>();
            for (String line : end(client, agentId, taskId, file)) {
                (line.startsWith(AGENT_PREFIX) ? agents : own).add(line);
            }
            if (!own.isEmpty()) {
                outputs.add(new LastOutput(file, last(own, count)));
            }
        }
        return outputs.isEmpty() && !agents.isEmpty()
                ? List.of(new LastOutput("stderr", last(agents, count)))
                : outputs;
    }

    private static List<String> last(List<String> lines, int count) {
        return lines.subList(Math.max(0, lines.size() - count), lines.size());
    }

    private static List<String> end(SlipwayClient client, String agentId, String taskId, String file) {
        try {
            return new LogTail(client, agentId, taskId, file).end(LINES_READ);
        } catch (ClientException e) {
            return List.of("(" + file + " cannot be read: " + e.getMessage() + ")");
        }
    }
}
