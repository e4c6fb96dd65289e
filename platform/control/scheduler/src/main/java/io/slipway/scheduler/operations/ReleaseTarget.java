package io.slipway.scheduler.operations;

import io.slipway.marathonapi.DataUse;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.ReleaseLabels;
import io.slipway.marathonapi.ReleaseRequest;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.template.ContainerTemplate;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.runtime.codes.Warning;
import io.slipway.runtime.codes.WarningCode;
import io.slipway.scheduler.app.Versions;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.release.PlannedJob;
import io.slipway.scheduler.state.SchedulerCore;
import io.slipway.scheduler.tags.ImageUse;
import io.slipway.scheduler.tags.TagResolver;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which apps of a release get new tasks, by comparing what would run with what does. Both the deployment and
 * the changes that users are shown come from its result. One object serves one decision.
 */
final class ReleaseTarget {
    private static final String COMPOSE_LABEL = "SLIPWAY_COMPOSE_SERVICE";

    private static final Pattern DOWNLOADER = Pattern.compile("\\b(curl|wget|git\\s+(clone|fetch|pull))\\b");

    private final SchedulerCore core;
    private final ReleaseRequest request;
    private final Set<PathId> versioned;
    private final int members;
    private final Instant version;
    private final Group requested;
    private final ReleaseImages images;
    private final List<PlannedJob> jobs;
    private final Map<PathId, List<String>> reasons = new HashMap<>();
    private final List<Entry> pins = new ArrayList<>();
    private final List<Warning> warnings = new ArrayList<>();
    private Group tree;

    /** @param requested the tree with the definitions of the request */
    ReleaseTarget(
            Deployer deployer,
            ReleaseRequest request,
            Group requested,
            List<PlannedJob> jobs,
            Map<String, TagResolver.Answer> answers) {
        this.core = deployer.builder().core();
        this.version = deployer.version();
        this.request = request;
        this.versioned = versioned(request);
        this.members = request.ids().size();
        this.requested = requested;
        this.tree = requested;
        this.jobs = jobs;
        this.images = new ReleaseImages(core, answers, specs(request, requested));
        unresolved(core, request, requested).stream().flatMap(images::warnings).forEach(warnings::add);
        jobs.stream()
                .flatMap(job -> images.warnings(job.app()))
                .filter(ofJob ->
                        warnings.stream().noneMatch(one -> one.subject().equals(ofJob.subject())))
                .forEach(warning -> warnings.add(warning.harmfulAt("/jobs")));
        List<ReleaseChange> written = changes(deployer.proposal(requested).root());
        written.forEach(this::compareImages);
        written.forEach(this::checkRestoredArtifact);
        boolean anyRestarts = written.stream().anyMatch(this::restarts);
        written.stream().filter(change -> !restarts(change)).forEach(change -> compareBuilds(change, anyRestarts));
        boolean staged = request.policy().staging() != null && written.stream().anyMatch(this::restarts);
        written.forEach(change -> apply(change, staged));
    }

    private static List<RunSpec> specs(ReleaseRequest request, Group root) {
        return request.ids().stream().map(id -> root.runSpec(id).orElseThrow()).toList();
    }

    /** The definitions whose tags have to be resolved: all but those that restore known digests. */
    static List<RunSpec> unresolved(SchedulerCore core, ReleaseRequest request, Group requested) {
        Set<PathId> versioned = versioned(request);
        return specs(request, requested).stream()
                .filter(spec -> restored(core, versioned, spec).isEmpty())
                .toList();
    }

    /** Returns the apps for which the request names a version. */
    private static Set<PathId> versioned(ReleaseRequest request) {
        Set<PathId> ids = new HashSet<>(request.versions().keySet());
        request.apps().stream().filter(app -> app.rollbackTo() != null).forEach(app -> ids.add(app.id()));
        return ids;
    }

    private static boolean namesVersion(SchedulerCore core, Set<PathId> versioned, RunSpec spec) {
        boolean named = spec instanceof PodDefinition || versioned.contains(spec.id());
        return named && RestoredImages.named(core, spec).isPresent();
    }

    private static Map<String, String> restored(SchedulerCore core, Set<PathId> versioned, RunSpec spec) {
        return namesVersion(core, versioned, spec)
                ? RestoredImages.named(core, spec).map(core.images()::digests).orElse(Map.of())
                : Map.of();
    }

    private RunSpec given(ReleaseChange change) {
        return requested.runSpec(change.after().id()).orElseThrow();
    }

    private List<String> reasons(PathId id) {
        return reasons.computeIfAbsent(id, any -> new ArrayList<>());
    }

    /** @param harmfulField empty for a harmless warning */
    private void warn(RunSpec spec, String harmfulField, String text) {
        warnings.add(new Warning(WarningCode.IMAGE, spec.id() + text, spec.id().toString(), "", harmfulField));
    }

    private boolean restarts(ReleaseChange change) {
        return change.restarts() || !reasons(change.after().id()).isEmpty();
    }

    private void compareImages(ReleaseChange change) {
        RunSpec before = change.before();
        RunSpec given = given(change);
        if (before == null) {
            return;
        }
        Map<String, String> restored = restored(core, versioned, given);
        Map<String, String> running = core.images().digests(before);
        List<String> moved = restored.isEmpty()
                ? images.moved(before, given)
                : restored.entrySet().stream()
                        .filter(one -> before.images().contains(one.getKey())
                                && !one.getValue().equals(running.get(one.getKey())))
                        .map(one -> ReleaseImages.describe(one.getKey(), running.get(one.getKey()), one.getValue()))
                        .sorted()
                        .toList();
        if (!change.restarts() && staysOutOfSteps(given)) {
            moved.forEach(text -> warn(
                    given, "", " cannot run in two versions, so only a rolling release makes this change: " + text));
        } else {
            reasons(given.id()).addAll(moved);
            if (!change.restarts() && !moved.isEmpty() && restored.isEmpty() && hasData(given)) {
                warn(
                        given,
                        "",
                        " has data, and is stopped and started only because a tag has moved: "
                                + String.join(", ", moved) + "; an image with @sha256:... only changes with the file");
            }
        }
        if (restored.isEmpty()
                && namesVersion(core, versioned, given)
                && !images.noted(given)
                        .entrySet()
                        .containsAll(ReleaseLabels.digests(given).entrySet())) {
            warn(
                    given,
                    "/",
                    " does not get the image of that version back,"
                            + " because no registry has it; build or tag it again");
        }
    }

    /** A new image of a database must not prevent the canary of the app beside it, unless the release depends on it. */
    private boolean staysOutOfSteps(RunSpec spec) {
        return request.policy().staging() != null
                && members > 1
                && stopsFirst(spec)
                && ImageUse.of(spec).stream()
                        .noneMatch(use ->
                                jobs.stream().anyMatch(job -> job.app().images().contains(use.image())));
    }

    private boolean stopsFirst(RunSpec spec) {
        return core.isStationary(spec)
                || spec.isSingleInstance()
                || spec.scheduling().everyNode()
                || !DataUse.of(spec).exclusive().isEmpty()
                || (isComposed(spec) && spec.upgradeStrategy().minimumHealthCapacity() == 0);
    }

    private boolean hasData(RunSpec spec) {
        return core.isStationary(spec) || !DataUse.of(spec).exclusive().isEmpty();
    }

    private static boolean isComposed(RunSpec spec) {
        return spec.labels().containsKey(COMPOSE_LABEL);
    }

    /** Where the cluster cannot see what would run, the build is the only evidence of a change. */
    private void compareBuilds(ReleaseChange change, boolean anyRestarts) {
        RunSpec before = change.before();
        RunSpec after = change.after();
        boolean staged = request.policy().staging() != null;
        if (before == null) {
            return;
        }
        Predicate<String> isNew = label -> after.labels().containsKey(label)
                && !Objects.equals(after.labels().get(label), before.labels().get(label));
        Optional<String> unknown =
                Stream.of(ReleaseLabels.COMMIT, ReleaseLabels.BUILD).anyMatch(isNew)
                        ? mayRunOtherCode(after)
                        : Optional.empty();
        if (staged && members > 1 && stopsFirst(after)) {
            unknown.ifPresent(why -> warn(
                    after, "", " cannot run in two versions, so only a rolling release replaces its tasks: " + why));
            return;
        } else if (isComposed(after) || (staged && members > 1 && anyRestarts)) {
            unknown.ifPresent(reasons(after.id())::add);
            return;
        }
        Set<String> fetched = fetched(after);
        boolean fetches = !fetched.isEmpty();
        boolean onlyCommit = isNew.test(ReleaseLabels.COMMIT) && !after.labels().containsKey(ReleaseLabels.ARTIFACT);
        boolean mayRunIt = members == 1 || (stopsFirst(after) ? fetches && !anyRestarts : fetches || !anyRestarts);
        if (isNew.test(ReleaseLabels.ARTIFACT) && mayRunIt) {
            reasons(after.id()).add("the artifact has changed");
        } else if (ReleaseLabels.OF_BUILD.stream().anyMatch(isNew)
                && images.isUncertain(after)
                && restored(core, versioned, given(change)).isEmpty()) {
            reasons(after.id()).add("this build may have a new image");
        } else if (onlyCommit && jobs.stream().anyMatch(job -> !Collections.disjoint(fetched(job.app()), fetched))) {
            reasons(after.id()).add("a job of this build fetches the same file, which may be new");
        } else {
            unknown.ifPresent(reasons(after.id())::add);
        }
    }

    /** Why a new commit replaces the tasks of an app whose definition and images are the same; empty if they stay. */
    private Optional<String> mayRunOtherCode(RunSpec spec) {
        List<ContainerTemplate> tasks = TaskTemplate.of(spec).containers();
        if (request.choices().onNewCommit() == ReleaseRequest.OnNewCommit.REPLACE) {
            return Optional.of("the build is new");
        } else if (request.choices().onNewCommit() == ReleaseRequest.OnNewCommit.KEEP || isComposed(spec)) {
            return Optional.empty();
        } else if (tasks.stream().map(ContainerTemplate::program).anyMatch(ReleaseTarget::downloadsUnchecked)) {
            return Optional.of("the build is new, and it downloads a file without a checksum");
        }
        return Optional.of("the build is new, and it has no image")
                .filter(any -> members == 1 && tasks.stream().anyMatch(task -> task.image() == null));
    }

    private static boolean downloadsUnchecked(ContainerTemplate.Program program) {
        return program.fetch().stream().anyMatch(file -> file.sha256() == null)
                || DOWNLOADER
                        .matcher(program.value() + " " + String.join(" ", program.arguments()))
                        .find();
    }

    private static Set<String> fetched(RunSpec spec) {
        return TaskTemplate.of(spec).containers().stream()
                .flatMap(one -> one.program().fetch().stream())
                .map(file -> file.uri())
                .collect(Collectors.toSet());
    }

    /** The cluster keeps no artifacts, so an earlier version gets whatever its address has now. */
    private void checkRestoredArtifact(ReleaseChange change) {
        RunSpec before = change.before();
        RunSpec after = change.after();
        if (before != null
                && namesVersion(core, versioned, given(change))
                && !fetched(after).isEmpty()
                && fetched(after).equals(fetched(before))
                && !Objects.equals(
                        before.labels().get(ReleaseLabels.ARTIFACT),
                        after.labels().get(ReleaseLabels.ARTIFACT))) {
            warn(
                    after,
                    "/",
                    " may not get the artifact of that version back, because both versions fetch it"
                            + " from the same address; publish it there again, and deploy it with --artifact");
        }
    }

    /** @param staged whether the release has steps; it may last for hours, so it leaves unchanged apps alone */
    private void apply(ReleaseChange change, boolean staged) {
        RunSpec before = change.before();
        RunSpec next;
        if (before != null && !restarts(change)) {
            next = ReleaseLabels.copied(
                    staged || isComposed(before) ? ReleaseLabels.ALL : Set.of(ReleaseLabels.IMAGES),
                    before,
                    change.after());

        } else {
            Map<String, String> restored = restored(core, versioned, given(change));
            next = Versions.restarted(
                    restored.isEmpty()
                            ? ReleaseLabels.withDigests(change.after(), images.noted(change.after()))
                            : change.after(),
                    version);
            (restored.isEmpty() ? images.pins(next) : restored)
                    .forEach((image, digest) ->
                            pins.add(new Entry.ImagePinned(change.after().id(), version, image, digest)));
        }
        tree = tree.withRunSpec(next, version);
    }

    /** The tree to deploy. */
    Group tree() {
        return tree;
    }

    /** The records to write after the change. */
    List<Entry> pins() {
        return pins;
    }

    /** Returns the jobs with the same images as the apps. */
    List<PlannedJob> pinned(List<PlannedJob> planned) {
        return planned.stream().map(images::pinned).toList();
    }

    List<Warning> warnings() {
        return warnings;
    }

    /** @param deployed the complete tree after the change */
    List<ReleaseChange> changes(Group deployed) {
        return specs(request, deployed).stream()
                .map(after -> new ReleaseChange(
                        core.runSpec(after.id()).orElse(null), after, List.copyOf(reasons(after.id()))))
                .toList();
    }
}
