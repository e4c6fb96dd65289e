package io.slipway.cli.demo;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Task;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.watch.Obstacles;
import io.slipway.deploy.watch.Poller;
import io.slipway.deploy.watch.WaitReasons;
import io.slipway.runtime.text.Format;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The demo with Kafka, Cassandra and the pipeline. Each step can be repeated. */
final class Demo {
    /** The packages, in installation order. */
    private static final List<String> PACKAGES = List.of("kafka", "cassandra", "timeseries");

    private static final String PIPELINE = "timeseries";

    /** Maximum time to wait for corrections. */
    private static final Duration CORRECTING = Duration.ofSeconds(60);

    private final Context context;
    private final SlipwayClient client;
    private final LocalCluster local;
    private final Duration limit;
    private final BatchDemo batch;

    /** @param limit maximum time for each step */
    Demo(Context context, SlipwayClient client, LocalCluster local, Duration limit) {
        this.context = context;
        this.client = client;
        this.local = local;
        this.limit = limit;
        batch = new BatchDemo(context, client, limit);
    }

    /**
     * Runs the demo.
     *
     * @param counts whether to count the stored events with Spark, too
     */
    DemoResult run(SourceApp.Replay replay, @Nullable String launcher, boolean counts) {
        Map<String, List<String>> apps = start(launcher, counts).await();
        List<String> pipelineApps = apps.getOrDefault(PIPELINE, List.of());
        removeSource();
        List<String> all = new ArrayList<>(pipelineApps);
        all.add(SourceApp.ID);
        Pipeline pipeline = new Pipeline(context, client, all);
        if (counts) {
            batch.check(query(pipeline));
        }
        Pipeline.Sinks before = pipeline.sinks();
        List<App> definitions =
                pipelineApps.stream().map(id -> client.apps().get(id)).toList();
        Json app = DemoLabel.PIPELINE.on(SourceApp.definition(definitions, replay));
        new ConflictRetry(context, limit).run(SourceApp.ID, () -> client.apps().create(app));
        Timing timing = awaitStored(pipeline, before);
        if (!timing.failure.isEmpty()) {
            removeSource();
            throw new CommandException("the source cannot replay " + replay.input() + ": " + timing.failure);
        }
        Json source = timing.source;
        Pipeline.Sinks after = pipeline.sinks();
        Endpoint query = query(pipeline);
        removeSource();
        long sent = source.get("rowsSent").number(0);
        long refused = Math.max(0, after.deadLettered() - before.deadLettered());
        // A restarted sink counts from zero. Without lag, every row that was sent has been stored or rejected.
        long stored = after.stored() < before.stored() ? sent - refused : after.stored() - before.stored();
        StoredPoints points = StoredPoints.of(query);
        List<String> notes = notes(source);
        notes.addAll(points.gaps());
        return new DemoResult(
                sent,
                stored,
                source.get("rowsDeadLettered").number(0) + refused,
                notes,
                timing.seconds,
                points.byType(),
                counts ? batch.run(definitions, query) : null,
                context.link(local.url().resolve("/service/timeseries/").toString()));
    }

    /** If the demo cannot run, it leaves no empty cluster behind: the next one finds a Java added meanwhile. */
    private Installation start(@Nullable String launcher, boolean counts) {
        boolean started = local.start(launcher);
        try {
            return plan(counts);
        } catch (CommandException | DeployException e) {
            if (started) {
                local.stopUnlessUsed(true);
            }
            throw e;
        }
    }

    private static Endpoint query(Pipeline pipeline) {
        return pipeline.query()
                .orElseThrow(() -> new CommandException(
                        "the pipeline does not respond; 'slipway app list' shows the" + " state of its apps."));
    }

    /** Why rows of the file were rejected, and other remarks of the source. */
    private static List<String> notes(Json source) {
        List<String> notes = new ArrayList<>();
        String letter = source.get("lastDeadLetter").text("");
        if (!letter.isEmpty()) {
            notes.add("The last rejected row is " + letter);
        }
        notes.addAll(source.get("remarks").texts());
        return notes;
    }

    /** @param failure why the source failed; empty if it did not */
    private record Timing(Json source, double seconds, String failure) {}

    /** The last status of the source, and the time when it started to read. */
    private static final class Seen {
        private Json source = Json.MISSING;
        private long sinceNanos;
        private boolean stored;
        private long storedNanos;
        private String failure = "";

        /** Whether the sinks have removed corrected points. Where new rows keep arriving, this never ends. */
        boolean corrected(Pipeline.Sinks sinks, long nowNanos) {
            storedNanos = stored ? storedNanos : nowNanos;
            stored = true;
            return sinks.unchecked() == 0 || nowNanos - storedNanos > CORRECTING.toNanos();
        }

        void note(Json status, long nowNanos) {
            boolean begun = source.get("rowsRead").number(0) > 0;
            sinceNanos = begun ? sinceNanos : nowNanos;
            source = status;
        }
    }

    /**
     * An existing pipeline reads from and writes to the services in its options: the demo waits for those, not for
     * others of the same kind.
     */
    private Installation plan(boolean counts) {
        Installation installation = new Installation(context, client, DemoLabel.PIPELINE, limit);
        Json options = client.apps().withLabels("DCOS_PACKAGE_NAME==" + PIPELINE).stream()
                .filter(app ->
                        app.labels().getOrDefault("SLIPWAY_PACKAGE_GROUP", "").equals("/" + PIPELINE))
                .findFirst()
                .map(Demo::options)
                .orElse(Json.MISSING);
        for (String name : PACKAGES) {
            String used = options.at(name, "app").text("/" + name);
            String id = used.startsWith("/") ? used : "/" + used;
            if (id.equals("/" + name)) {
                installation.with(name, Json.object());
            } else if (client.apps().find(id).isPresent()) {
                installation.using(name, id);
            } else {
                throw new CommandException("the pipeline /" + PIPELINE + " is configured to use " + name + " at " + id
                        + ", which does not exist. Install it, or remove the pipeline with 'slipway package uninstall "
                        + PIPELINE + "'.");
            }
        }
        if (counts) {
            SparkAccount account = new SparkAccount(client);
            String cassandra = options.at("cassandra", "app").text("cassandra").replaceFirst("^/?", "/");
            installation.with(BatchDemo.SPARK, account.options(), () -> account.create(cassandra));
        }
        return installation;
    }

    private static Json options(App app) {
        try {
            return Json.parse(Base64.getDecoder().decode(app.labels().getOrDefault("DCOS_PACKAGE_OPTIONS", "")));
        } catch (IllegalArgumentException | JsonException e) {
            return Json.MISSING; // it was installed by a package manager that does not record options
        }
    }

    /**
     * Removes what {@link #run} created, and stops the cluster if the demo started it and no other apps run there.
     *
     * @return whether there was anything to clean up
     */
    boolean stop(Consent consent) {
        boolean answers = client.answers();
        boolean any = false;
        if (answers) {
            CleanUp cleanUp = new CleanUp(context, client, DemoLabel.PIPELINE, PACKAGES, limit);
            List<DemoResource> resources = cleanUp.resources(new DataServices(context)::of);
            boolean job = batch.exists();
            any = job || !resources.isEmpty();
            if (any) {
                cleanUp.confirm(resources, job ? List.of("job " + BatchJob.ID) : List.of(), consent);
            }
            if (job) {
                batch.remove();
            }
            cleanUp.remove(resources);
            SparkAccount account = new SparkAccount(client);
            if (resources.stream().anyMatch(one -> one.name().equals(BatchDemo.SPARK)) && account.exists()) {
                account.remove();
            }
            cleanUp.listRemaining();
        }
        return local.stopUnlessUsed(answers) || any;
    }

    private Timing awaitStored(Pipeline pipeline, Pipeline.Sinks before) {
        Seen seen = new Seen();
        new Poller(context)
                .until(
                        "all rows to be stored",
                        limit,
                        () -> {
                            Optional<Json> source = pipeline.source();
                            if (source.isEmpty()) {
                                seen.failure = new SourceFailure(client).describe();
                                if (!seen.failure.isEmpty()) {
                                    return Poller.Status.done("");
                                }
                                return Poller.Status.pending("source: starting" + startingDetail());
                            }
                            long now = context.clock().nanoTime();
                            seen.note(source.get(), now);
                            Pipeline.Sinks sinks = pipeline.sinks();
                            Poller.Status look = progress(source.get(), sinks, before);
                            return look.done() && !seen.corrected(sinks, now)
                                    ? Poller.Status.pending("replay: all rows are stored, removing corrected points")
                                    : look;
                        },
                        () -> details(pipeline, seen.source));
        double seconds = (seen.storedNanos - seen.sinceNanos) / 1e9;
        if (seen.failure.isEmpty()) {
            long unused = seen.source.get("rowsDeadLettered").number(0);
            context.terminal()
                    .note("replay: all rows are stored"
                            + (unused > 0 ? " except " + Format.number(unused) + " that were rejected" : ""));
        }
        return new Timing(seen.source, seconds, seen.failure);
    }

    private static Poller.Status progress(Json source, Pipeline.Sinks sinks, Pipeline.Sinks before) {
        long sent = source.get("rowsSent").number(0);
        boolean done = source.get("done").flag(false);
        if (source.get("state").text("").equals("failed")) {
            throw new CommandException(
                    "the source failed: " + source.get("lastError").text("unknown error"));
        }
        // The sinks were asked after the source and measure their lag on request, so it includes the last rows.
        if (done && sinks.drained()) {
            return Poller.Status.done("");
        }
        return Poller.Status.pending("replay: " + Format.number(sent) + " rows sent, "
                + Format.number(Math.max(0, sinks.stored() - before.stored())) + " stored"
                + (sinks.lag() > 0 ? ", " + Format.number(sinks.lag()) + " remaining" : ""));
    }

    private String startingDetail() {
        Optional<String> message = client.apps().find(SourceApp.ID).stream()
                .flatMap(app -> app.tasks().stream())
                .filter(task -> !task.running() && !task.message().isEmpty())
                .findFirst()
                .map(Task::message);
        return message.map(text -> text.startsWith("fetching") ? "downloading" : text)
                .or(() -> client.queue()
                        .find(SourceApp.ID)
                        .map(entry -> "waiting: " + WaitReasons.of(entry).get(0)))
                .map(text -> " (" + text + ")")
                .orElse("");
    }

    private String details(Pipeline pipeline, Json source) {
        List<String> lines = new ArrayList<>();
        if (!source.isMissing()) {
            lines.add("Status of the source: " + source);
        }
        Pipeline.Sinks sinks = pipeline.sinks();
        lines.add("The sinks (" + sinks.programs() + " respond) have stored " + sinks.stored()
                + " points; their lag is " + sinks.lag() + ".");
        lines.addAll(new Obstacles(client, context.clock().now()).ofApp(SourceApp.ID));
        return String.join("\n", lines);
    }

    /** Also removes a source that an interrupted demo has left behind. It has no data. */
    private void removeSource() {
        Optional<App> left = client.apps().find(SourceApp.ID);
        if (left.isEmpty()) {
            return;
        }
        if (!DemoLabel.PIPELINE.isOn(left.get())) {
            throw new CommandException("there is an app " + SourceApp.ID
                    + " that was not created by a demo. The demo needs this name: delete or rename the app.");
        }
        try {
            client.apps().remove(SourceApp.ID, true, false);
        } catch (ClientException e) {
            if (e.status() != 404) {
                throw e;
            }
        }
        new Poller(context)
                .until(
                        SourceApp.ID + " to stop",
                        limit,
                        () -> client.apps().find(SourceApp.ID).isEmpty()
                                ? Poller.Status.done("")
                                : Poller.Status.pending("source: stopping"),
                        () -> "'slipway app status " + SourceApp.ID + "' shows more.");
    }
}
