package io.slipway.scheduler.operations;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.ApiEvent;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupChanges;
import io.slipway.marathonapi.JobRunner;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.ReleasePolicy;
import io.slipway.marathonapi.ReleaseRequest;
import io.slipway.marathonapi.RunSpec;
import io.slipway.replication.Decision;
import io.slipway.runtime.codes.Warning;
import io.slipway.runtime.id.Ids;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.group.Remarks;
import io.slipway.scheduler.hosts.HostCheck;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.operations.SchedulerApi.Options;
import io.slipway.scheduler.operations.SchedulerApi.StartedRelease;
import io.slipway.scheduler.release.JobPlanner;
import io.slipway.scheduler.release.PlannedJob;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.release.ReleaseStatus;
import io.slipway.scheduler.state.SchedulerCore;
import io.slipway.scheduler.tags.TagResolver;
import io.slipway.scheduler.volume.DataChecks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the request for a release, and starts it or plans it for a dry run. One object serves one decision. */
public final class ReleaseStart {
    private final SchedulerCore core;
    private final DecisionBuilder builder;
    private final Deployer deployer;
    private final Options options;
    private final @Nullable JobRunner runner;
    private final Surroundings surroundings;

    /** @param builder an empty one */
    public ReleaseStart(
            DecisionBuilder builder, Ids ids, Options options, @Nullable JobRunner runner, Surroundings surroundings) {
        this.core = builder.core();
        this.builder = builder;
        this.deployer = new Deployer(builder, ids, surroundings);
        this.surroundings = surroundings;
        this.options = options;
        this.runner = runner;
    }

    /**
     * The tags to resolve before {@link #begin}. That uses secrets, so the caller's permissions are checked first.
     *
     * @throws ApiError if the release would be refused
     */
    public List<TagResolver.Question> questions(ReleaseRequest request) {
        if (deployer.answered(options).isPresent()) {
            return List.of();
        }
        Group root = new AppOperations(deployer).treeOf(request);
        List<RunSpec> specs = new ArrayList<>(ReleaseTarget.unresolved(core, request, root));
        options.review().checkDryRun(core.root(), deployer.proposal(root).root());
        List<PlannedJob> jobs = jobs(request, root, request.ids());
        check(jobs, new Options(options.force(), true, null, options.review()));
        jobs.forEach(job -> specs.add(job.app()));
        return ReleaseImages.questions(core, specs);
    }

    /**
     * Starts the release. A repeated request gets the same release again.
     *
     * @param tags the answers to the {@link #questions}, by image
     */
    public Decision<Entry, Effect, StartedRelease> begin(ReleaseRequest request, Map<String, TagResolver.Answer> tags) {
        Optional<Decision<Entry, Effect, SchedulerApi.Deployment>> answered = deployer.answered(options);
        if (answered.isPresent()) {
            return Decision.reply(repeated(answered.get().reply()));
        }
        if (core.releases().active().size() >= Releases.ACTIVE_MAX) {
            throw new ApiError(
                    403,
                    Releases.ACTIVE_MAX
                            + " releases are active, which is the limit. Wait for one to end, or abort it.");
        }
        AppOperations operations = new AppOperations(deployer);
        Group root = operations.treeOf(request);
        ReleaseTarget target = new ReleaseTarget(deployer, request, root, jobs(request, root, request.ids()), tags);
        Proposal proposal = deployer.proposal(target.tree());
        GroupChanges changes = proposal.changes();
        List<PathId> apps = StagedRequests.apps(request, changes);
        ReleasePolicy policy = checked(request, proposal, apps);
        List<PlannedJob> jobs = jobs(request, root, apps);
        check(jobs, options);
        new DataChecks(core, builder.data().users(), proposal.root())
                .checkAbsent(changes, request.choices().absent());
        List<Warning> warnings = warnings(request, target, proposal, jobs);
        Options checked = options.with(options.checks().and(warnings));
        SchedulerApi.Deployment deployment = StagedRequests.warned(
                operations.release(request, target, checked).reply(), policy, changes);
        String deploymentId = deployment.id();
        if (deploymentId == null) {
            return Decision.reply(new StartedRelease(null, deployment, target.changes(proposal.root()), warnings));
        }
        String id = deploymentId; // so that users have one id for a rollout
        List<PathId> pods = request.pods().stream()
                .map(PodDefinition::id)
                .filter(apps::contains)
                .toList();
        builder.record(new Entry.ReleaseStarted(
                id, policy, apps, deploymentId, deployment.version(), target.pinned(jobs), pods));
        builder.publish(new ApiEvent.ReleaseChanged(
                id, ReleaseStatus.State.DEPLOYING.text(), false, apps, null, builder.now()));
        return builder.decide(new StartedRelease(id, deployment, target.changes(proposal.root()), warnings));
    }

    /** Those about its images and hosts, and the secrets of its jobs. */
    private List<Warning> warnings(
            ReleaseRequest request, ReleaseTarget target, Proposal proposal, List<PlannedJob> jobs) {
        Group after = options.checks().withoutLeaving(proposal.root());
        return Stream.of(
                        target.warnings().stream(),
                        new HostCheck(core.root(), after, request.ids(), surroundings.edges())
                                .warnings(options.review(), request.choices().movesHosts()).stream(),
                        jobs.stream()
                                .flatMap(job -> Remarks.onSecrets(job.app(), surroundings.hasSecret()))
                                .map(warning -> warning.harmfulAt("/jobs")))
                .flatMap(warnings -> warnings)
                .filter(warning -> !options.checks().isExpected(warning))
                .toList();
    }

    private ReleasePolicy checked(ReleaseRequest request, Proposal proposal, List<PathId> apps) {
        options.review().checkDryRun(core.root(), proposal.root());
        boolean ignoresOthers = options.dryRun() && options.force();
        if (!ignoresOthers) {
            apps.forEach(app -> StagedRequests.refuseDuringRelease(app, core));
        }
        ReleasePolicy policy = StagedRequests.checked(request, proposal.changes(), core, ignoresOthers);
        StagedRequests.enteredUnchanged(policy, proposal.changes()).forEach(options.review()::checkCommandIn);
        return policy;
    }

    private List<PlannedJob> jobs(ReleaseRequest request, Group root, List<PathId> apps) {
        if (request.jobs().isEmpty()) {
            return List.of();
        }
        ReleaseJobs.checkSources(request.jobs(), root, options);
        return JobPlanner.plan(request.jobs(), root, apps, request.policy().timeout());
    }

    private void check(List<PlannedJob> jobs, Options how) {
        if (!jobs.isEmpty()) {
            ReleaseJobs.check(jobs, core, how, runner);
        }
    }

    private StartedRelease repeated(SchedulerApi.Deployment deployment) {
        String id = String.valueOf(deployment.id());
        Release release = core.releases()
                .startedBy(id)
                .orElseThrow(() -> new ApiError(
                        410,
                        "The release that this Idempotency-Key began with deployment " + id
                                + " ended some time ago and is no longer stored."));
        return new StartedRelease(release.id(), deployment);
    }
}
