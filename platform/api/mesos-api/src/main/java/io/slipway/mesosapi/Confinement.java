package io.slipway.mesosapi;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The master's order to keep a task apart from those of other users. It is a label of the task, so checkpoints
 * and new leaders keep it. The master replaces or removes the one that a framework sends.
 *
 * @param user as whom the task runs unless its command names a user; agents need no such account
 * @param uid of that user and of its group; the same on all agents
 * @param lowPorts whether the task may listen on ports below 1024
 */
public record Confinement(String user, int uid, boolean lowPorts) {
    /** The label, such as {@code slipway-shop:70000}. */
    public static final String LABEL = "SLIPWAY_RUNS_AS";

    /** With this label, a task's image runs as the user of its confinement instead of its own. */
    public static final String ANY_USER_LABEL = "SLIPWAY_ANY_USER";

    /** The agent attribute that says how well the agent confines: {@code full}, {@code users} or {@code none}. */
    public static final String ATTRIBUTE = "task-isolation";

    private static final String LOW_PORTS = ":low-ports";
    private static final Pattern NAME = Pattern.compile("[a-z_][a-z0-9_.-]*");
    private static final Pattern TEXT = Pattern.compile("(" + NAME + "):([1-9][0-9]{0,8})(" + LOW_PORTS + ")?");

    /** @throws IllegalArgumentException for root, and for what cannot be an account */
    public Confinement {
        if (!NAME.matcher(user).matches() || user.equals("root") || uid < 1 || uid > 999_999_999) {
            throw new IllegalArgumentException("cannot confine a task to the user '" + user + "' with uid " + uid
                    + "; expected a name in lower case other than root, and a uid from 1 to 999999999");
        }
    }

    /** That of a task; empty if it is not confined. */
    public static Optional<Confinement> of(TaskInfo task) {
        Matcher text = TEXT.matcher(task.labels().getOrDefault(LABEL, ""));
        return text.matches() && !text.group(1).equals("root")
                ? Optional.of(new Confinement(text.group(1), Integer.parseInt(text.group(2)), text.group(3) != null))
                : Optional.empty();
    }

    /** The task with this confinement instead of any other. */
    public TaskInfo stamp(TaskInfo task) {
        Map<String, String> labels = new HashMap<>(task.labels());
        labels.put(LABEL, user + ":" + uid + (lowPorts ? LOW_PORTS : ""));
        return task.withLabels(labels);
    }

    /** The task without any. */
    public static TaskInfo strip(TaskInfo task) {
        if (!task.labels().containsKey(LABEL)) {
            return task;
        }
        Map<String, String> labels = new HashMap<>(task.labels());
        labels.remove(LABEL);
        return task.withLabels(labels);
    }
}
