package io.slipway.scheduler.http;

import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Timestamps;
import io.slipway.scheduler.operations.SchedulerApi;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The header {@code If-Match} of a change of one app or pod: the change is refused unless that is still its version. So
 * a client that has read a definition does not overwrite what somebody else has changed since.
 *
 * @param versions the accepted versions; {@code *} accepts any. With none, it must not exist
 * @param next the review that the request has otherwise
 * @see <a href="https://www.rfc-editor.org/rfc/rfc9110#name-if-match">RFC 9110: If-Match</a>
 */
record ExpectedVersion(PathId id, List<String> versions, ChangeReview next) implements ChangeReview {
    /** Those of a release. With {@code If-None-Match: *} it is refused if one of its apps and pods exists. */
    static SchedulerApi.Options options(Call call, List<PathId> ids) {
        SchedulerApi.Options options = call.options();
        if (call.request().headers().all("If-None-Match").contains("*")) {
            ChangeReview review = options.review();
            for (PathId id : ids) {
                review = new ExpectedVersion(id, List.of(), review);
            }
            return new SchedulerApi.Options(options.force(), options.dryRun(), options.request(), review);
        } else if (ids.size() != 1 && !call.request().headers().all("If-Match").isEmpty()) {
            throw ApiError.badRequest("If-Match needs a release of one app or pod.");
        }
        return ids.size() == 1 ? options(call, ids.get(0)) : options;
    }

    /** The options of a change of {@code id}, with the check if the request has the header. */
    static SchedulerApi.Options options(Call call, PathId id) {
        SchedulerApi.Options options = call.options();
        List<String> versions = call.request().headers().all("If-Match").stream()
                .flatMap(field -> Stream.of(field.split(",")))
                .map(tag -> tag.strip().replace("\"", ""))
                .toList();
        return versions.isEmpty()
                ? options
                : new SchedulerApi.Options(
                        options.force(),
                        options.dryRun(),
                        options.request(),
                        new ExpectedVersion(id, versions, options.review()));
    }

    @Override
    public void check(Group before, Group after) {
        next.check(before, after);
        checkVersion(before);
    }

    @Override
    public void checkDryRun(Group before, Group after) {
        next.checkDryRun(before, after);
        checkVersion(before);
    }

    private void checkVersion(Group before) {
        String present = before.runSpec(id)
                .map(spec -> Timestamps.format(spec.version()))
                .orElse(null);
        if (versions.isEmpty()) {
            if (present != null) {
                throw new ApiError(412, id + " exists already. Nothing was changed; edit it, or choose another id.");
            }
            return;
        }
        if (present == null) {
            throw new ApiError(412, id + " has been deleted in the meantime. Nothing was changed.");
        }
        if (!versions.contains(present) && !versions.contains("*")) {
            throw new ApiError(
                    412,
                    id + " has been changed in the meantime: its version is " + present + ", not "
                            + String.join(", ", versions) + ". Nothing was changed; read it again.");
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
