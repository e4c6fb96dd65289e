package io.slipway.scheduler.timeline;

import io.slipway.client.Groups;
import io.slipway.client.Groups.KeptMember;
import io.slipway.client.Groups.MemberChange;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.definitions.comparison.VersionHistory;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.RunSpecJson;
import io.slipway.marathonapi.Timestamps;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The versions of a group: the times at which its apps and pods were changed, other than by scaling. It is made from
 * their own versions, because the changes of other teams soon push a group out of the stored trees. One app or pod has
 * a timeline too. Immutable.
 */
public final class GroupTimeline {
    private static final int VERSIONS_MAX = 100;

    private final PathId group;
    private final boolean single;
    private final List<MemberHistory> members;
    private final List<Instant> times;
    private final Predicate<String> hasSecret;

    /**
     * Reads the core, on its thread.
     *
     * @throws ApiError 404 if there is no such group, app or pod
     */
    public GroupTimeline(SchedulerCore core, PathId group, Predicate<String> hasSecret) {
        this.group = group;
        this.hasSecret = hasSecret;
        Optional<RunSpec> only = core.root().runSpec(group);
        this.single = only.isPresent();
        this.members = (single
                        ? only.stream()
                        : core.root()
                                .group(group)
                                .orElseThrow(() -> ApiError.unknownGroup(group))
                                .allRunSpecs())
                .map(spec -> MemberHistory.of(core, spec))
                .toList();
        this.times = members.stream()
                .flatMap(member -> member.revisions().stream())
                .map(Revision::since)
                .distinct()
                .sorted(Comparator.reverseOrder())
                .limit(VERSIONS_MAX)
                .toList();
    }

    /** Newest first. */
    public List<Groups.Version> versions() {
        return times.stream().map(this::version).toList();
    }

    private Groups.Version version(Instant time) {
        List<MemberChange> changes = new ArrayList<>();
        List<String> commits = new ArrayList<>();
        for (MemberHistory member : members) {
            member.at(time).filter(one -> one.since().equals(time)).ifPresent(made -> {
                Optional<Revision> before = member.at(time.minusNanos(1));
                changes.add(new MemberChange(
                        member.id(),
                        before.isEmpty(),
                        before.map(made::differences).orElse(List.of())));
                made.commit().ifPresent(commits::add);
            });
        }
        return new Groups.Version(Timestamps.format(time), commits.stream().findFirst(), changes);
    }

    /**
     * Plans a rollback. It removes nothing, and has no jobs.
     *
     * @param to a version or its beginning; empty for the one before the present
     * @param withoutData whether a member may return to a version that lacks one of its volumes
     * @throws ApiError 422 if that is not one version, 409 if there is nothing to go back to or a secret is missing
     */
    public Groups.Rollback rollback(String to, boolean withoutData) {
        if (single) {
            return rollback(members.get(0), to, withoutData);
        }
        Instant time = to.isEmpty() ? previous(withoutData) : named(to);
        List<MemberChange> changes = new ArrayList<>();
        List<KeptMember> kept = new ArrayList<>();
        List<RunSpec> specs = new ArrayList<>();
        for (MemberHistory member : members) {
            Revision earlier = member.at(time).orElse(null);
            if (earlier == null) {
                kept.add(new KeptMember(member.id(), "it has no stored version from that time"));
            } else if (member.returnsTo(earlier, withoutData)) {
                requireSecrets(earlier.spec());
                changes.add(new MemberChange(member.id(), false, earlier.differences(member.present())));
                specs.add((withoutData ? member.withoutData(earlier.spec()) : earlier.spec())
                        .withInstances(instances(
                                member.present().spec(),
                                earlier.spec(),
                                earlier.spec().instances())));
            } else if (!earlier.runsSameAs(member.present())) {
                kept.add(new KeptMember(
                        member.id(), member.obstacle(earlier, withoutData).orElseThrow()));
            }
        }
        if (specs.isEmpty()) {
            throw new ApiError(
                    409,
                    "A rollback of " + group + " to " + Timestamps.format(time) + " would change nothing"
                            + kept.stream()
                                    .map(one -> "; " + one.id() + " stays, because " + one.reason())
                                    .collect(Collectors.joining())
                            + ". Name an older version; " + listing());
        }
        return new Groups.Rollback(
                Timestamps.format(time),
                changes,
                kept,
                specs.stream().map(GroupTimeline::tree).toList());
    }

    /** Its user has named it, so it can return to any stored version, and runs again if it has ended. */
    private Groups.Rollback rollback(MemberHistory member, String to, boolean withoutData) {
        RunSpec present = member.present().spec();
        RunSpec spec = target(member.versions(), to);
        Revision earlier = new Revision(spec.version(), Optional.empty(), spec, Map.of());
        member.lostData(earlier).filter(any -> !withoutData).ifPresent(why -> {
            throw new ApiError(
                    409,
                    group + " stays as it is, because " + why
                            + ". Choose another version, or add --without-data; the data then stays on its node.");
        });
        requireSecrets(spec);
        int instances = present.instances() == 0 ? 0 : instances(present, spec, member.instances());
        return new Groups.Rollback(
                Timestamps.format(spec.version()),
                List.of(new MemberChange(member.id(), false, earlier.differences(member.present()))),
                List.of(),
                List.of(tree((withoutData ? member.withoutData(spec) : spec).withInstances(instances))));
    }

    private static RunSpec target(List<RunSpec> versions, String to) {
        VersionHistory history =
                new VersionHistory(versions.stream().map(Revision::written).toList());
        try {
            return versions.get(history.versions().indexOf(history.target(to)));
        } catch (DeployException e) {
            throw new ApiError(e.code() == DeployException.Code.INVALID ? 422 : 409, e.getMessage());
        }
    }

    /**
     * The number of a version that is on every node says only whether it runs.
     *
     * @param otherwise the number if only the present version is on every node
     */
    private static int instances(RunSpec present, RunSpec earlier, int otherwise) {
        return earlier.scheduling().everyNode()
                ? Math.min(1, present.instances())
                : present.isOnEveryNode() ? Math.max(1, otherwise) : present.instances();
    }

    private void requireSecrets(RunSpec earlier) {
        for (String path : earlier.secrets().values()) {
            if (!hasSecret.test(path)) {
                throw new ApiError(
                        409,
                        "The earlier version of " + earlier.id() + " needs the secret " + path
                                + ", which no longer exists. Create it first: slipway secret create " + path);
            }
        }
    }

    /**
     * The version before the group first ran what it runs now, so that two rollbacks go back two versions. If the last
     * change has only touched what a rollback keeps, no older change is undone in its place.
     */
    private Instant previous(boolean withoutData) {
        if (times.size() > 1
                && runsAsAt(times.get(1), withoutData)
                && members.stream()
                        .anyMatch(one -> one.at(times.get(1))
                                .filter(one.present()::runsSameAs)
                                .isEmpty())) {
            return times.get(1);
        }
        int first = IntStream.range(0, times.size())
                .filter(i -> runsAsAt(times.get(i), withoutData))
                .max()
                .orElse(0);
        if (first + 1 >= times.size()) {
            throw new ApiError(409, group + " has no previous version. " + listing());
        }
        return times.get(first + 1);
    }

    private boolean runsAsAt(Instant time, boolean withoutData) {
        return members.stream().noneMatch(one -> one.returnsTo(one.atOrOldest(time), withoutData));
    }

    private Instant named(String beginning) {
        List<Instant> found = times.stream()
                .filter(time -> Timestamps.format(time).startsWith(beginning))
                .toList();
        if (found.size() != 1) {
            throw ApiError.unprocessable((found.isEmpty() ? "No version" : "More than one version") + " of " + group
                    + " begins with '" + beginning + "'. " + listing());
        }
        return found.get(0);
    }

    private String listing() {
        return "'slipway group history " + group + "' lists its versions.";
    }

    private static Json tree(RunSpec spec) {
        return Json.parse(RunSpecJson.write(spec).toString());
    }
}
