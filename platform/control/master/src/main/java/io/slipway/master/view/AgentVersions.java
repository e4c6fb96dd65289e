package io.slipway.master.view;

import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.runtime.version.Build;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks whether an upgrade has reached the agents. Pure. */
public final class AgentVersions {
    private AgentVersions() {}

    /** Returns why the masters refuse this agent, with the step that changes that. */
    public static Optional<String> tooOld(AgentInfo agent) {
        return Build.parse(agent.version())
                .tooOld("agent " + agent.hostname())
                .map(why -> why + ": upgrade it to " + Build.OLDEST_SUPPORTED + " first");
    }

    /** Returns a message for each agent that may run another version. Unreachable agents do not count. */
    public static List<String> problems(MasterView view, String version) {
        return Stream.concat(
                        view.agents().stream()
                                .map(AgentView::info)
                                .filter(agent -> !agent.release().equals(version))
                                .map(agent -> "agent " + agent.hostname() + " runs " + agent.release() + ", the leader "
                                        + version + ": upgrade it"),
                        view.awaited().values().stream()
                                .map(agent -> "agent " + agent.hostname() + " has not registered with this leader yet:"
                                        + " wait until it has, or is unreachable"))
                .sorted()
                .toList();
    }
}
