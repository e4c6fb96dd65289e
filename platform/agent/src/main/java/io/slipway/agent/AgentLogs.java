package io.slipway.agent;

import io.slipway.agent.logs.OutputWatch;
import io.slipway.agent.logs.TaskOutputs;
import io.slipway.agent.logs.forward.LogForwarding;
import io.slipway.agent.logs.search.SearchApi;
import io.slipway.agent.sandbox.Sandboxes;
import io.slipway.agent.task.TaskRegistry;
import io.slipway.agent.task.TaskRun;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Collectors;

/** The parts of an agent that time, search and forward the output of its tasks. */
record AgentLogs(TaskOutputs outputs, OutputWatch watch, SearchApi search, LogForwarding forwarding) {
    /** Blocks, and starts no thread. */
    static AgentLogs of(AgentConfig config, ComponentContext context) throws IOException {
        Clock clock = context.loop().clock();
        context.metrics().declare(AgentMeters.ALL);
        TaskOutputs outputs = new TaskOutputs(
                new Sandboxes(config.work()), config.containers().logFiles(), clock);
        return new AgentLogs(
                outputs,
                new OutputWatch(outputs, clock),
                new SearchApi(outputs, Optional.ofNullable(config.log()), config.hostname(), clock),
                new LogForwarding(config.forwarding(), outputs, config.hostname(), context));
    }

    /** Watches the output of the tasks that run. Those of an executor write to its files. */
    void follow(TaskRegistry tasks) {
        tasks.onChange(() -> watch.watch(tasks.all().stream()
                .filter(TaskRun::active)
                .map(TaskRun::record)
                .filter(record -> !record.task().isDelegated())
                .map(record -> outputs.of(record.task().taskId().value(), record.sandbox(), record.accepted()))
                .collect(Collectors.toSet())));
    }

    void close() {
        watch.close();
        forwarding.close();
    }
}
