package io.slipway.cli.demo;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code slipway demo}. */
@Command(
        name = "demo",
        subcommands = CiDemoCommand.class,
        description = "Runs a demo: starts a cluster if none is running, installs Kafka, Cassandra and the"
                + " time-series pipeline, sends events from a file through them, and shows what was stored.",
        footer = {
            "%nExamples:",
            "  slipway demo                                    send the 1,000 rows of the included sample",
            "  slipway demo --file crimes.csv.zst --rate 5000  send your own file, 5,000 rows per second",
            "  slipway demo --batch                            also count the events with Spark",
            "  slipway demo --stop                             remove only what the demo created",
            "  slipway demo --stop --yes                       the same without confirmation",
            "  slipway demo ci                                 run a demo with Jenkins and build agents"
        })
public final class DemoCommand extends ApiCommand {
    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Events to send: a path or an http(s) URL. Crimes as CSV or GitHub events as JSON; plain,"
                    + " gz, xz or zst. Default: a sample that comes with Slipway.")
    private @Nullable String file;

    @Option(names = "--rows", paramLabel = "N", defaultValue = "0", description = "Send only the first N rows.")
    private long rows;

    @Option(
            names = "--rate",
            paramLabel = "ROWS",
            defaultValue = "0",
            description = "Rows per second. Default: as fast as possible.")
    private long rate;

    @Option(
            names = "--batch",
            description =
                    "Then count the stored events by day, type and place with Spark: installs Spark and a job that"
                            + " runs every night, and runs it once. Needs 1.25 more CPUs.")
    private boolean batch;

    @Option(
            names = "--stop",
            description = "Remove what the demo created, including data, and stop the cluster that it started."
                    + " Lists everything and asks first.")
    private boolean stop;

    @Mixin
    private Consent consent = new Consent();

    @Mixin
    private final StartOptions start = new StartOptions();

    /** @param context the environment of the command */
    public DemoCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        URI url = uri(url());
        Duration limit = start.limit();
        LocalCluster local =
                new LocalCluster(context(), client(), url, ClusterProcess.in(start.home(context())), limit);
        Demo demo = new Demo(context(), client(), local, limit);
        if (stop) {
            stop(demo);
            return;
        }
        if (rows < 0 || rate < 0) {
            throw CommandException.usage("--rows " + rows + " --rate " + rate + ": expected 0 or more.");
        }
        demo.run(new SourceApp.Replay(input(), rows, rate), System.getProperty("slipway.launcher"), batch)
                .print(terminal(), json());
    }

    private void stop(Demo demo) {
        boolean any = demo.stop(consent);
        if (json()) {
            terminal().json(Json.object().with("stopped", any));
        } else {
            terminal().line(any ? "Cleaned up." : nothingStopped());
        }
    }

    private String nothingStopped() {
        return client().answers()
                ? "There is nothing to clean up: no app has the label of a demo."
                : "There is nothing to clean up: cannot reach a cluster at " + url()
                        + ".\nThe apps of a cluster that was"
                        + " stopped keep running: start it with 'slipway up', then run this command again.";
    }

    private String input() {
        String wanted = file == null ? System.getProperty("slipway.sample", "sample") : file;
        if (wanted.equals("sample") || wanted.startsWith("http://") || wanted.startsWith("https://")) {
            return wanted;
        }
        Path path = Path.of(wanted).toAbsolutePath();
        if (!Files.isReadable(path) || Files.isDirectory(path)) {
            throw new CommandException("cannot read the file '" + path + "'; expected events as CSV or JSON.");
        }
        return path.toString();
    }
}
