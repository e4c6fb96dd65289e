package io.slipway.deploy.watch;

import io.slipway.client.ClientException;
import io.slipway.client.Release;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Turns the jobs of releases into lines: their states and their output. Not thread-safe. */
public final class JobProgress {
    private final SlipwayClient client;
    private final Map<String, Followed> followed = new HashMap<>();

    /** Reads the output with {@code client}. */
    public JobProgress(SlipwayClient client) {
        this.client = client;
    }

    /** What has happened since the last call; escape it before printing. */
    public List<String> news(Release release) {
        return release.jobs().stream()
                .flatMap(
                        job -> followed.computeIfAbsent(job.id() + job.run(), any -> new Followed()).news(job).stream())
                .toList();
    }

    public static String describe(Release.JobStatus job) {
        return job.id() + " " + job.state() + (job.note().isEmpty() ? "" : ": " + job.note());
    }

    public static boolean hasRun(Release.JobStatus job) {
        return List.of("running", "succeeded", "failed").contains(job.state());
    }

    private final class Followed {
        private final Map<String, LogTail> tails = new HashMap<>();
        private String state = "";
        private boolean ended;

        List<String> news(Release.JobStatus job) {
            List<String> lines = new ArrayList<>();
            if (hasRun(job) && !ended) {
                ended = !job.state().equals("running");
                try {
                    client.jobs().run(job.id(), job.run()).tasks().forEach(task -> read(job, task, lines));
                } catch (ClientException e) {
                    if (ended) { // before that, the next call tries again
                        lines.add("the output of job " + job.id() + " cannot be read: " + e.getMessage());
                    }
                }
            }
            if (!state.equals(describe(job))) {
                state = describe(job);
                lines.add(ended ? lines.size() : 0, "job " + state);
            }
            return lines;
        }

        private void read(Release.JobStatus job, Json task, List<String> lines) {
            for (String file : List.of("/stdout", "/stderr")) {
                LogTail tail = tails.computeIfAbsent(
                        task.get("sandbox").text("") + file,
                        path -> new LogTail(client, task.get("agentId").text(""), job.id(), () -> Optional.of(path)));
                (ended ? tail.remainingLines() : tail.newLines())
                        .stream()
                                .filter(line -> !line.startsWith(LastOutput.AGENT_PREFIX))
                                .forEach(line -> lines.add(job.id() + " | " + line));
            }
        }
    }
}
