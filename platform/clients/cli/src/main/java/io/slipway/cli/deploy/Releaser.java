package io.slipway.cli.deploy;

import io.slipway.cli.app.Definition;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.compose.ComposeDeployment;
import io.slipway.cli.connection.Context;
import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.ReleasePlan;
import io.slipway.client.ReleasePolicy;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Releases files of apps, pods and groups, and Compose projects. */
public record Releaser(Context context, SlipwayClient client, ReleaseOptions options, Terms terms) {
    /**
     * What holds for all releases of a command.
     *
     * @param url of the cluster, for links
     * @param known whether the cluster was configured, so that it is worth waiting for
     * @param json whether results are printed as JSON
     */
    public record Terms(String url, boolean known, BuildInfo buildInfo, boolean rollBack, boolean json) {}

    /** The apps and pods of a translated definition, with absolute ids. */
    public static List<Json> members(Json definition) {
        return Specification.of(definition).apps();
    }

    /** Its jobs, with absolute ids. */
    public static List<Json> jobs(Json definition) {
        return JobSpecification.of(definition, Specification.of(definition), null);
    }

    /** The lines that differ in the config files of two versions of an app. */
    public static List<String> fileLines(String id, Json before, Json after) {
        return FileDiff.between(before, after).lines(id);
    }

    /** Takes what no option says from the field {@code release} of a file, and returns the resulting policy. */
    public ReleasePolicy use(Json release) {
        options.fallBackOn(ReleaseField.of(release));
        options.expectRestarts(false);
        return options.request(new Specification(Json.object()), terms.buildInfo(), terms.rollBack(), false)
                .policy();
    }

    /** Adds the labels of this build, if the policy in {@link #use} says that a new commit replaces tasks. */
    public List<Json> withBuild(List<Json> apps) {
        return "replace".equals(options.onNewCommit())
                ? new Specification("/", apps, List.of())
                        .withLabels(terms.buildInfo().labels())
                        .apps()
                : apps;
    }

    /**
     * What a release would change. A viewer gets the answer too, but without tags that have moved.
     *
     * @param present the apps and pods that exist, by id
     */
    public ReleasePlan preview(List<Json> apps, ReleasePolicy policy, Map<String, App> present) {
        List<Json> counted = counted(apps, present);
        try {
            return client.releases().preview(counted, policy, outageRetry()::hasTimeLeft);
        } catch (ClientException e) {
            if (e.status() != 403) {
                throw e;
            }
            return client.releases().previewAsViewer(counted, policy);
        }
    }

    /** Definitions without a number of instances get the present one. */
    public static List<Json> counted(List<Json> apps, Map<String, App> present) {
        return new Specification("/", apps, List.of()).keepingInstances(present).apps();
    }

    /** What the cluster has refused in a definition, with the lines of its file. */
    public static String refusal(Definition definition, ClientException refusal) {
        return definition.refusal(refusal, Specification.of(definition.json())::written);
    }

    /**
     * Releases one translated definition, or shows what that would change.
     *
     * @param job the command of a further job
     */
    public void release(Definition definition, @Nullable String job) {
        Specification desired = Specification.of(definition.json());
        List<Json> jobs = JobSpecification.of(definition.json(), desired, job);
        try {
            run(desired, jobs);
        } catch (ClientException e) {
            if (e.status() == 400 || e.status() == 422) {
                throw CommandException.usage(
                        "the cluster rejected the definition, and nothing was changed: " + refusal(definition, e));
            }
            throw e;
        }
    }

    /** Releases the apps and pods of several files together. */
    public void release(String path, List<Json> apps, List<Json> jobs) {
        run(new Specification(path, apps, List.of()), jobs);
    }

    /** Releases a Compose project. */
    public void release(ComposeDeployment.Request request, @Nullable String job) {
        ComposeDeployment deployment = new ComposeDeployment(context, client, request, outageRetry()::retry);
        options.expectRestarts(deployment.isFirst());
        options.absent(deployment.absent(), request.removeOrphans());
        try {
            if (deployment.replacesApps()) {
                deployment.removeReplaced();
            }
            release(deployment.definition(), job);
        } catch (ClientException e) {
            throw deployment.explained(e);
        } catch (CommandException e) {
            if (List.of(ReleaseRunner.FAILED, ReleaseRunner.TIMED_OUT).contains(e.exitCode())) {
                deployment.reportEnded();
            } else if (e.exitCode() == ReleaseRunner.ROLLED_BACK && deployment.isFirst()) {
                context.terminal().note("If a service is meant to run once and end, give it 'restart: on-failure'.");
            }
            throw e;
        }
        deployment.handleOrphans();
        if (!options.dryRun()) {
            deployment.reportPorts(terms.json() ? context.terminal()::note : context.terminal()::line);
        }
    }

    /** Sends a request that can be repeated, until a master answers. */
    public <T> T patiently(Supplier<T> request) {
        return outageRetry().retry(request);
    }

    private void run(Specification desired, List<Json> jobs) {
        ReleaseRunner release = new ReleaseRunner(
                context,
                client,
                terms.url(),
                options.request(desired, terms.buildInfo(), terms.rollBack(), terms.json())
                        .withJobs(jobs),
                outageRetry());
        if (options.dryRun()) {
            release.dryRun();
        } else {
            release.run();
        }
    }

    private OutageRetry outageRetry() {
        return options.outageRetry(context, terms.known());
    }
}
