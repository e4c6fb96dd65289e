package io.slipway.deploy.release;

import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.ReleasePlan;
import io.slipway.client.ReleasePolicy;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.comparison.BuildInfo;
import io.slipway.definitions.file.Definition;
import io.slipway.definitions.file.JobSpecification;
import io.slipway.definitions.file.ReleaseField;
import io.slipway.definitions.file.Specification;
import io.slipway.deploy.Caller;
import io.slipway.deploy.Event;
import io.slipway.deploy.compose.ComposeDeployment;
import io.slipway.deploy.watch.Assumptions;
import io.slipway.deploy.watch.ClusterWarnings;
import io.slipway.deploy.watch.OutageRetry;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Releases files of apps, pods and groups, and Compose projects. In a dry run it only shows what they would change.
 *
 * @param url of the cluster, for links
 */
public record Releaser(
        Caller caller,
        SlipwayClient client,
        String url,
        ReleaseTerms terms,
        ClusterWarnings warnings,
        Assumptions assumptions) {

    /** The apps and pods of a translated definition, with absolute ids. */
    public static List<Json> members(Json definition) {
        return Specification.of(definition).apps();
    }

    /** Its jobs, with absolute ids. */
    public static List<Json> jobs(Json definition) {
        return JobSpecification.of(definition, Specification.of(definition), null);
    }

    /** Takes what no option says from the field {@code release} of a file, and returns the resulting policy. */
    public ReleasePolicy use(Json release) {
        terms.fallBackOn(ReleaseField.of(release));
        return terms.policy();
    }

    /** Adds the labels of this build, if the policy in {@link #use} says that a new commit replaces tasks. */
    public List<Json> withBuild(List<Json> apps) {
        return terms.onNewCommit().equals(Optional.of("replace"))
                ? new Specification("/", apps, List.of())
                        .withLabels(terms.chosen().build().labels())
                        .apps()
                : apps;
    }

    /**
     * What a release would change. A viewer gets the answer too, but without tags that have moved.
     *
     * @param present the apps and pods that exist, by id
     * @param provided the secrets and images that are there when it is released
     */
    public ReleasePlan preview(
            List<Json> apps, ReleasePolicy chosen, Map<String, App> present, Collection<String> provided) {
        ReleasePolicy policy = terms.expecting(chosen, apps, provided);
        List<Json> counted = counted(apps, present);
        try {
            return warnings.sifted(() -> client.releases().preview(counted, policy, outageRetry()::hasTimeLeft));
        } catch (ClientException e) {
            if (e.status() != 403) {
                throw e;
            }
            return warnings.sifted(() -> client.releases().previewAsViewer(counted, policy));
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
    public Event.Result release(Definition definition, @Nullable String job) {
        return release(definition, job, List.of());
    }

    private Event.Result release(Definition definition, @Nullable String job, Collection<String> provided) {
        Specification desired = Specification.of(definition.json());
        List<Json> jobs = JobSpecification.of(definition.json(), desired, job);
        try {
            return run(desired, jobs, terms.chosen().build(), provided);
        } catch (ClientException e) {
            if (e.status() == 400 || e.status() == 422) {
                throw DeployException.invalid("the cluster rejected the definition, and nothing was changed: "
                                + refusal(definition, e))
                        .with(definition.findings(e.details(), desired::written));
            }
            throw e;
        }
    }

    /** Releases the apps and pods of several files together. */
    public Event.Result release(String path, List<Json> apps, List<Json> jobs) {
        return run(
                new Specification(path, apps, List.of()), jobs, terms.chosen().build());
    }

    /** Releases a Compose project. */
    public Event.Result release(ComposeDeployment.Request request, @Nullable String job) {
        ComposeDeployment deployment = new ComposeDeployment(caller, client, request, outageRetry()::retry);
        terms.expectRestarts(deployment.isFirst());
        terms.absent(deployment.absent(), request.removeOrphans());
        Event.Result result;
        try {
            if (deployment.replacesApps()) {
                deployment.removeReplaced();
            }
            result = release(deployment.definition(), job, deployment.pending());
        } catch (ClientException e) {
            throw deployment.explained(e);
        } catch (DeployException e) {
            if (e.release().isPresent()
                    && List.of(DeployException.Code.FAILED, DeployException.Code.TIMED_OUT)
                            .contains(e.code())) {
                deployment.reportEnded();
            } else if (e.code() == DeployException.Code.ROLLED_BACK && deployment.isFirst()) {
                caller.note("If a service is meant to run once and end, give it 'restart: on-failure'.");
            }
            throw e;
        }
        deployment.handleOrphans();
        if (!terms.dryRun()) {
            deployment.reportPorts();
        }
        return result;
    }

    /** Sends a request that can be repeated, until a master answers. */
    public <T> T patiently(Supplier<T> request) {
        return outageRetry().retry(request);
    }

    Event.Result run(Specification desired, List<Json> jobs, BuildInfo build) {
        return run(desired, jobs, build, List.of());
    }

    private Event.Result run(Specification desired, List<Json> jobs, BuildInfo build, Collection<String> provided) {
        ReleasePolicy policy = terms.expecting(terms.policy().withJobs(jobs), desired.apps(), provided);
        HostMove move = new HostMove(this);
        List<Json> givers = terms.chosen().moveHosts() ? move.givers(desired, policy) : List.of();
        ReleaseRunner release = new ReleaseRunner(
                this,
                new ReleaseRunner.Request(
                        desired,
                        build,
                        policy,
                        terms.chosen().force(),
                        terms.chosen().untilHold()));
        Event.Result result = terms.dryRun() ? release.dryRun() : release.run();
        givers.forEach(move::take);
        return result;
    }

    OutageRetry outageRetry() {
        return terms.outageRetry(caller);
    }
}
