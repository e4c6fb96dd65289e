package io.slipway.cli.demo;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Consent;
import io.slipway.cli.connection.Context;
import io.slipway.client.App;
import io.slipway.client.SlipwayClient;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.watch.Poller;
import io.slipway.http.HttpRequest;
import io.slipway.runtime.files.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The demo of builds and releases. */
final class CiDemo {
    private static final String BUILD = "greeting-build";
    private static final String DEPLOY = "greeting-deploy";

    private static final int REACH_SECONDS = 20;
    private static final int CONSOLE_LINES = 25;

    private final Context context;
    private final SlipwayClient client;
    private final LocalCluster local;
    private final Path folder;
    private final Duration limit;

    /** @param folder for the repository, the build results, and a list of what was installed */
    CiDemo(Context context, SlipwayClient client, LocalCluster local, Path folder, Duration limit) {
        this.context = context;
        this.client = client;
        this.local = local;
        this.folder = folder;
        this.limit = limit;
    }

    /**
     * Runs the demo.
     *
     * @param url of the front door
     */
    CiResult run(CiResources.Wanted wanted, String url) {
        boolean started = local.start(System.getProperty("slipway.launcher"));
        CiResources resources = resources();
        try {
            resources.check(wanted, context.ownerToken(url).isPresent());
        } catch (CommandException | DeployException e) {
            if (started) {
                local.stopUnlessUsed(true);
            }
            throw e;
        }
        resources.install(wanted);
        SampleRepository repository = new SampleRepository(folder.resolve("greeting"));
        String first = repository.create(Path.of(System.getProperty("slipway.dist", "."), "ci-sample"));
        JobServer jobs = JobServer.of(context, client);
        Scripts scripts = new Scripts(repository.folder(), folder.resolve("artifacts"));
        jobs.put(BUILD, "linux", scripts.build());
        jobs.put(DEPLOY, "linux", scripts.deploy());
        context.terminal().note("jobs: " + BUILD + " and " + DEPLOY + ", for the repository " + repository.folder());

        List<CiResult.Step> steps = new ArrayList<>();
        steps.add(release(jobs, first, "the first version"));
        steps.add(release(jobs, repository.change("text=Good morning", "Be polite"), "a change"));
        // It compiles and passes its tests, but does not start.
        steps.add(release(jobs, repository.change("txet=Good night", "Say good night"), "a broken commit"));
        String address = url.replaceFirst("/+$", "") + "/service/" + JobServer.SERVICE + "/";
        return new CiResult(steps, address, JobServer.SERVICE);
    }

    private CiResources resources() {
        return new CiResources(context, client, folder.resolve("installed"), limit);
    }

    private CiResult.Step release(JobServer jobs, String commit, String what) {
        Built built = build(jobs, BUILD, what);
        if (!built.build().result().equals("SUCCESS")) {
            throw failed(jobs, BUILD, built.build());
        }
        Built deployed = build(jobs, DEPLOY, what);
        String says = greeting();
        boolean live = says.endsWith(" from " + commit);
        if (deployed.build().result().equals("SUCCESS") != live) {
            throw failed(jobs, DEPLOY, deployed.build());
        }
        context.terminal()
                .note(what + " (" + commit.substring(0, 7) + "): "
                        + (live ? "released" : "did not start and was rolled back") + "; it responds: " + says);
        return new CiResult.Step(
                what, commit, live, says, built.waitedMs(), built.build().builtOn());
    }

    private static CommandException failed(JobServer jobs, String job, JobServer.Build build) {
        return new CommandException("build " + build.number() + " of " + job + " ended with " + build.result()
                + ". Its last lines:\n" + String.join("\n", jobs.console(job, build.number(), CONSOLE_LINES)));
    }

    /** @param waitedMs time from the queue to the start on an agent */
    private record Built(JobServer.Build build, long waitedMs) {}

    private Built build(JobServer jobs, String job, String what) {
        int before = jobs.last(job).number();
        long queued = context.clock().now().toEpochMilli();
        jobs.build(job);
        new Poller(context)
                .until(
                        job + " to finish",
                        limit,
                        () -> {
                            JobServer.Build last = jobs.last(job);
                            if (last.number() > before && !last.result().isEmpty()) {
                                return Poller.Status.done("");
                            }
                            return Poller.Status.pending((what + ": " + job
                                            + (last.number() > before
                                                            && !last.builtOn().isEmpty()
                                                    ? " is running on " + last.builtOn()
                                                    : " is waiting. " + BuildWait.reason(client, job)))
                                    .strip());
                        },
                        () -> "'slipway ci status' shows what is waiting. " + BuildWait.reason(client, job));
        JobServer.Build last = jobs.last(job);
        return new Built(last, Math.max(0, last.startMs() - queued));
    }

    /** The response of the running service. */
    private String greeting() {
        return client.apps().find(CiResources.APP).map(App::tasks).orElse(List.of()).stream()
                .flatMap(task -> Endpoint.of(context, task).stream())
                .map(CiDemo::read)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("nothing");
    }

    private static String read(Endpoint endpoint) {
        try {
            return endpoint.transport()
                    .send(HttpRequest.get("/"))
                    .get(REACH_SECONDS, TimeUnit.SECONDS)
                    .text()
                    .strip();
        } catch (ExecutionException | TimeoutException e) {
            return "";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "";
        }
    }

    /**
     * Removes what {@link #run} created, and stops the cluster if the demo started it and no other apps run there.
     *
     * @return whether there was anything to clean up
     */
    boolean stop(Consent consent) {
        boolean answers = client.answers();
        boolean any = answers && resources().remove(consent);
        any |= Files.exists(folder);
        try {
            FileTree.delete(folder);
        } catch (IOException e) {
            throw new CommandException("cannot remove " + folder + ": " + e + ".");
        }
        return local.stopUnlessUsed(answers) || any;
    }

    /** The scripts of the jobs. They could also be part of a job that was written by hand. */
    private record Scripts(Path repository, Path artifacts) {
        private String variables() {
            return "set -eu\nREPOSITORY='" + repository + "'\nARTIFACTS='" + artifacts + "'\n";
        }

        /** Each build has a new home folder; this uses the Maven that the wrapper has downloaded for the user. */
        String build() {
            return variables() + """
                MAVEN_USER_HOME='%s'; export MAVEN_USER_HOME
                rm -rf greeting
                git clone -q "$REPOSITORY" greeting
                cd greeting
                sh ./mvnw -B -q package
                commit=$(git rev-parse HEAD)
                mkdir -p "$ARTIFACTS/$commit"
                cp target/greeting.jar app.json "$ARTIFACTS/$commit/"
                echo "$commit" >"$ARTIFACTS/latest"
                echo "built $commit"
                """.formatted(Path.of(System.getProperty("user.home"), ".m2"));
        }

        String deploy() {
            return variables() + """
                commit=$(cat "$ARTIFACTS/latest")
                jar=$ARTIFACTS/$commit/greeting.jar
                [ -z "${SLIPWAY_TOKEN:-}" ] || SLIPWAY_TOKEN=$(slipway secret get %s)
                slipway deploy -f "$ARTIFACTS/$commit/app.json" \\
                  --commit "$commit" --artifact "$jar" --var stage=demo --var instances=1 --var artifact="file:$jar"
                """.formatted(CiResources.TOKEN);
        }
    }
}
