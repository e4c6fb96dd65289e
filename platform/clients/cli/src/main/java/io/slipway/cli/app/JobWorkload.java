package io.slipway.cli.app;

import io.slipway.client.Job;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Task;
import java.util.List;
import java.util.Optional;

/** A job, whose tasks are those of its active runs. */
record JobWorkload(Job job) implements Workload {
    static Optional<JobWorkload> find(SlipwayClient client, String typed) {
        return client.jobs().find(JobId.of(typed)).map(JobWorkload::new);
    }

    @Override
    public String id() {
        return job.id();
    }

    @Override
    public String noun() {
        return "job";
    }

    @Override
    public List<Task> tasks() {
        return job.activeRuns().stream()
                .flatMap(run -> run.tasks().stream())
                .map(task -> new Task(task.with("slaveId", task.get("agentId"))
                        .with("state", task.get("status"))
                        .with("startedAt", task.get("startedAt").text("").replace("+0000", "Z"))))
                .toList();
    }

    /** Also takes the id of a run. */
    @Override
    public String taskIdStart(String typed) {
        return job.activeRuns().stream().anyMatch(run -> run.id().equals(typed)) ? id() + "_" + typed + "." : typed;
    }
}
