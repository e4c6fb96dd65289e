package io.slipway.cli.demo;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.Job;
import io.slipway.client.JobRun;
import io.slipway.client.Node;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Spark;
import io.slipway.client.Task;
import io.slipway.client.json.Json;
import io.slipway.deploy.watch.Poller;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The batch half of the demo: a scheduled job that counts the stored points with Spark. */
final class BatchDemo {
    /** The package of the Spark service. */
    static final String SPARK = "spark";

    private static final String PIPELINE = "timeseries";
    private static final String RESULT = "/api/v1/rollups?metric=";

    /** The CPUs of the executor. */
    private static final double EXECUTOR = 1;

    /** The CPUs of the job, the driver and the executor. */
    private static final double ALL = 1.25;

    private final Context context;
    private final SlipwayClient client;
    private final Duration limit;

    /** @param limit maximum time for a run */
    BatchDemo(Context context, SlipwayClient client, Duration limit) {
        this.context = context;
        this.client = client;
        this.limit = limit;
    }

    /**
     * Checks what {@link #run} needs.
     *
     * @throws CommandException if the pipeline is too old, a job of someone else has the name, or apps leave too few
     *     CPUs
     */
    void check(Endpoint query) {
        if (query.get(RESULT + "crimes").isEmpty() || program().isEmpty()) {
            throw new CommandException("the installed pipeline has no batch program yet; update it with"
                    + " 'slipway package update " + PIPELINE + "'.");
        }
        if (job().filter(job -> !isOfDemo(job)).isPresent()) {
            throw new CommandException("there is already a job " + BatchJob.ID + " that no demo has created, and the"
                    + " demo needs this name. 'slipway job show " + BatchJob.ID + "' shows the job.");
        }
        List<Double> free = leftByApps();
        double sum = free.stream().mapToDouble(Double::doubleValue).sum();
        if (sum < ALL || free.stream().noneMatch(cpus -> cpus >= EXECUTOR)) {
            throw new CommandException(String.format(
                    "the batch job needs %.2f free CPUs, one of them for its executor, but apps leave %.2f."
                            + " Add a node, or start the cluster with more, such as"
                            + " 'slipway up --resources \"cpus:4;mem:8192;disk:20000\"'.",
                    ALL, sum));
        }
    }

    /** The CPUs of each node that no app holds. Builds and Spark programs end, so the job waits for its share. */
    private List<Double> leftByApps() {
        Map<String, Double> cpus = client.apps().list().stream().collect(Collectors.toMap(App::id, App::cpus));
        Map<String, Double> held = client.apps().tasks().stream()
                .collect(Collectors.toMap(Task::agentId, task -> cpus.getOrDefault(task.appId(), 0.0), Double::sum));
        return client.nodes().list().stream()
                .filter(Node::active)
                .map(node -> node.total("cpus") - held.getOrDefault(node.id(), 0.0))
                .toList();
    }

    /** The address of the Spark program in the repository of packages; empty if there is none. */
    private String program() {
        return client.packages()
                .describe(PIPELINE, "")
                .at("resource", "assets", "uris", "batch")
                .text("");
    }

    /** Creates the job and runs it once. */
    BatchResult run(List<App> pipeline, Endpoint query) {
        List<String> stored = query.get("/api/v1/metricnames")
                .map(answer -> answer.get("results").texts())
                .orElse(List.of());
        BatchJob.Metric metric = BatchJob.Metric.of(stored);
        Json definition = BatchJob.definition(pipeline, program(), metric, new SparkAccount(client).exists());
        Job _ = job().isPresent()
                ? client.jobs().update(BatchJob.ID, definition)
                : client.jobs().create(definition);
        String run = client.jobs().start(BatchJob.ID).id();
        String ended = new Poller(context)
                .until(
                        "the batch job",
                        limit,
                        () -> status(run),
                        () -> "'slipway job log " + BatchJob.ID
                                + "' shows its output, 'slipway spark list' why it waits.");
        context.terminal().note(ended);
        return query.get(RESULT + metric.name())
                .filter(result -> result.get("run").isObject())
                .map(BatchResult::new)
                .orElseThrow(() -> new CommandException("the batch job succeeded, but the pipeline has no result for "
                        + metric.name() + "; 'slipway job log " + BatchJob.ID + "' shows the output of the job."));
    }

    private Poller.Status status(String id) {
        JobRun run = client.jobs().run(BatchJob.ID, id);
        if (!run.hasEnded()) {
            return Poller.Status.pending("batch job: " + (run.status().equals("ACTIVE") ? spark() : waiting(run)));
        }
        if (!run.status().equals("SUCCESS")) {
            throw new CommandException("the batch job failed: " + run.reason() + ".\n'slipway job log " + BatchJob.ID
                    + "' shows its output.");
        }
        return Poller.Status.done("batch job: done");
    }

    private static String waiting(JobRun run) {
        return run.reason().isEmpty() ? "starting" : "waiting: " + run.reason();
    }

    /** What the Spark service is doing for the job. */
    private String spark() {
        Optional<Spark.Driver> driver =
                client.spark(SPARK, "").drivers().reversed().stream().findFirst();
        Optional<Spark.Application> application = client.spark(SPARK, "").applications().reversed().stream()
                .findFirst()
                .filter(one -> driver.isPresent() && one.submission().equals(driver.map(Spark.Driver::id)));
        if (application.isEmpty()) {
            return "driver "
                    + driver.map(one -> one.state() + (one.message().isEmpty() ? "" : ": " + one.message()))
                            .orElse("starting");
        }
        String reason = application.get().reason();
        return "Spark is counting" + (reason.isEmpty() ? "" : ", " + reason);
    }

    /** Whether there is a job of a demo. */
    boolean exists() {
        return job().filter(BatchDemo::isOfDemo).isPresent();
    }

    /** Removes the job and stops its runs. */
    void remove() {
        client.jobs().remove(BatchJob.ID, true);
        context.terminal().note("removed the job " + BatchJob.ID);
    }

    private static boolean isOfDemo(Job job) {
        return job.json().at("labels", DemoLabel.LABEL).text("").equals(DemoLabel.PIPELINE.value());
    }

    private Optional<Job> job() {
        try {
            return Optional.of(client.jobs().get(BatchJob.ID));
        } catch (ClientException e) {
            if (e.status() == 404) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
