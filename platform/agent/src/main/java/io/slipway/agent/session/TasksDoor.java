package io.slipway.agent.session;

import io.slipway.mesosapi.Confinement;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.agent.AgentGateway;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.mesosapi.agent.ToAgent;
import io.slipway.runtime.id.Ids;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The address at which the tasks of this machine reach the masters.
 *
 * @param tokens whether each task needs a token of its own there
 */
public record TasksDoor(URI address, boolean tokens) {
    private static final String URL_VARIABLE = "SLIPWAY_URL";
    private static final String TOKEN_VARIABLE = "SLIPWAY_TOKEN";
    private static final int TOKEN_BYTES = 32;

    /** Wraps the gateway to a master in this process, which serves at {@link #address}. */
    public AgentGateway around(AgentGateway master, Ids ids) {
        return agent -> {
            AgentGateway.Session session = master.open(new AgentGateway.Listener() {
                @Override
                public void onMessage(ToAgent message) {
                    agent.onMessage(forTasks(message, address, ids));
                }

                @Override
                public void onClosed(String reason) {
                    agent.onClosed(reason);
                }
            });
            return new AgentGateway.Session() {
                @Override
                public void send(FromAgent message) {
                    session.send(forMasters(message));
                }

                @Override
                public void confirm(Runnable then) {
                    session.confirm(then);
                }

                @Override
                public void close() {
                    session.close();
                }
            };
        };
    }

    /** A message of the master as the agent gets it: tasks get the address on this machine instead of {@code door}. */
    ToAgent forTasks(ToAgent message, URI door, Ids ids) {
        if (!(message instanceof ToAgent.Run run)) {
            return message;
        }
        TaskInfo task = run.task();
        Map<String, String> environment = new LinkedHashMap<>(task.command().environment());
        boolean requested = task.labels().containsKey(TaskInfo.DOOR_LABEL) && environment.containsKey(URL_VARIABLE);
        if (requested || door.toString().equals(environment.get(URL_VARIABLE))) {
            environment.put(URL_VARIABLE, address.toString());
            if (tokens) {
                environment.put(TOKEN_VARIABLE, ids.hex(TOKEN_BYTES));
            }
        } else if (tokens && Confinement.of(task).isPresent()) {
            environment.putIfAbsent(TOKEN_VARIABLE, ids.hex(TOKEN_BYTES)); // for its Java and its image
        }
        return new ToAgent.Run(run.framework(), with(task, environment));
    }

    /** A message of the agent as the masters get it: the tokens of tasks stay on this machine. */
    FromAgent forMasters(FromAgent message) {
        if (!tokens || !(message instanceof FromAgent.Register register)) {
            return message;
        }
        return new FromAgent.Register(
                register.info(),
                register.tasks().stream().map(TasksDoor::withoutToken).toList(),
                register.frameworks());
    }

    private static FromAgent.RunningTask withoutToken(FromAgent.RunningTask running) {
        Map<String, String> environment =
                new LinkedHashMap<>(running.task().command().environment());
        environment.remove(TOKEN_VARIABLE);
        return new FromAgent.RunningTask(running.frameworkId(), with(running.task(), environment), running.latest());
    }

    private static TaskInfo with(TaskInfo task, Map<String, String> environment) {
        return task.withCommand(task.command().withEnvironment(environment));
    }
}
