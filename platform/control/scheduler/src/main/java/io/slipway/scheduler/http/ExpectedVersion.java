package io.slipway.scheduler.http;

import io.slipway.http.HttpResponse;
import io.slipway.http.Precondition;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Timestamps;
import io.slipway.scheduler.operations.SchedulerApi;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * The {@link Precondition} of a change of apps, pods or a group, checked when the scheduler decides it.
 *
 * @param next the review that the request has otherwise
 */
record ExpectedVersion(List<PathId> ids, Precondition expected, ChangeReview next) implements ChangeReview {
    /** Those of a release. With {@code If-None-Match: *} it is refused if one of its apps and pods exists. */
    static SchedulerApi.Options options(Call call, List<PathId> ids) {
        if (ids.size() != 1 && !Precondition.of(call.request()).versions().isEmpty()) {
            throw ApiError.badRequest("If-Match needs a release of one app or pod.");
        }
        return checked(call, ids, call.options());
    }

    /** The options of a change of {@code id}, with the check if the request has one of the headers. */
    static SchedulerApi.Options options(Call call, PathId id) {
        return checked(call, List.of(id), call.options());
    }

    static SchedulerApi.Options checked(Call call, List<PathId> ids, SchedulerApi.Options options) {
        Precondition expected = Precondition.of(call.request());
        return expected.equals(Precondition.NONE)
                ? options
                : new SchedulerApi.Options(
                        options.force(),
                        options.dryRun(),
                        options.request(),
                        new ExpectedVersion(ids, expected, options.review()));
    }

    static HttpResponse tagged(HttpResponse.Full response, Instant version) {
        return Precondition.tagged(response, Timestamps.format(version));
    }

    @Override
    public void check(Group before, Group after) {
        next.check(before, after);
        checkVersion(before, after);
    }

    @Override
    public void checkDryRun(Group before, Group after) {
        next.checkDryRun(before, after);
        checkVersion(before, after);
    }

    /** An empty group that an app takes the place of is not that app. */
    private void checkVersion(Group before, Group after) {
        for (PathId id : ids) {
            expected.check(
                    id.toString(),
                    before.runSpec(id)
                            .map(RunSpec::version)
                            .or(() -> before.group(id)
                                    .filter(group -> after.runSpec(id).isEmpty())
                                    .map(Group::version))
                            .map(Timestamps::format));
        }
    }

    @Override
    public void checkEnding(Set<PathId> apps) {
        next.checkEnding(apps);
    }

    @Override
    public void checkVolumesOf(RunSpec spec) {
        next.checkVolumesOf(spec);
    }
}
