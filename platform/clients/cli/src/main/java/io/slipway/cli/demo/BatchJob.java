package io.slipway.cli.demo;

import io.slipway.cli.command.CommandException;
import io.slipway.client.App;
import io.slipway.client.json.Json;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The job that counts the stored points with Spark every night. It finds Cassandra in the same way as the pipeline's
 * query app. Pure.
 */
final class BatchJob {
    /** Its id. */
    static final String ID = "demo-batch";

    private static final String QUERY = "/query";
    private static final String DISCOVERY = "discovery";

    /** After the variable with the address of Cassandra is set. */
    private static final String START = "exec ";

    private static final String SUBMIT = String.join(
            " ",
            "exec slipway spark submit --wait --class io.slipway.pipeline.batch.RollupProgram",
            "--driver-cores 0.2 --driver-memory 512m --num-executors 1 --executor-memory 512m",
            "--jars \"$(echo batch/*.jar | tr ' ' ,)\" batch/pipeline-batch-*.jar",
            "--metric %s --zone %s --cassandra-contact-points \"$CASSANDRA_CONTACT_POINTS\"",
            "--cassandra-datacenter \"$CASSANDRA_DATACENTER\" --cassandra-keyspace \"$CASSANDRA_KEYSPACE\"");

    private BatchJob() {}

    /**
     * The points to count.
     *
     * @param zone where days begin
     */
    record Metric(String name, String zone) {
        /** The metric that the demo's files have; crimes if there are both. */
        static Metric of(List<String> stored) {
            return stored.contains("crimes") || !stored.contains("github.events")
                    ? new Metric("crimes", "America/Chicago")
                    : new Metric("github.events", "UTC");
        }
    }

    /**
     * The job's definition.
     *
     * @param pipeline the apps of the pipeline
     * @param program the address of the Spark program
     * @param logsIn whether it submits as the {@link SparkAccount}
     */
    static Json definition(List<App> pipeline, String program, Metric metric, boolean logsIn) {
        App query = pipeline.stream()
                .filter(app -> app.id().endsWith(QUERY))
                .findFirst()
                .orElseThrow(() -> new CommandException("none of the pipeline's apps "
                        + pipeline.stream().map(App::id).toList() + " ends with " + QUERY
                        + ", so the demo cannot find its Cassandra."));
        String cmd = query.json().get("cmd").text("");
        String discovery = cmd.substring(0, Math.max(0, cmd.lastIndexOf(START)));
        Stream<Json> files = query.json().get("fetch").items().stream()
                .filter(file -> file.get("destPath").text("").equals(DISCOVERY));
        Json batch = Json.object().with("uri", program).with("destPath", "batch");
        // The job only submits. Its driver gets the password from the option drivers.secrets of Spark.
        Map<String, Json> plain = new LinkedHashMap<>(query.json().get("env").fields());
        plain.values().removeIf(Json::isObject);
        Json run = Json.object();
        if (logsIn) {
            plain.put("SLIPWAY_TOKEN", Json.object().with("secret", "account"));
            run = run.with(
                    "secrets", Json.object().with("account", Json.object().with("source", SparkAccount.TOKEN)));
        }
        run = run.with("cmd", discovery + SUBMIT.formatted(metric.name(), metric.zone()))
                .with("cpus", Json.of(new BigDecimal("0.05")))
                .with("mem", 256)
                .with("env", Json.object(plain))
                .with(
                        "artifacts",
                        Json.array(Stream.concat(files, Stream.of(batch)).toList()));
        Json nightly = Json.object()
                .with("id", "nightly")
                .with("cron", "15 3 * * *")
                .with("timezone", metric.zone())
                .with("concurrencyPolicy", "FORBID");
        return DemoLabel.PIPELINE.on(Json.object()
                .with("id", ID)
                .with("description", "Counts the stored events by day, type and place")
                .with("labels", Json.object().with("SLIPWAY_JDK", "17-"))
                .with("run", run)
                .with("schedules", Json.array(List.of(nightly))));
    }
}
