package io.slipway.problems;

import io.slipway.marathonapi.PathId;
import io.slipway.runtime.health.Problem;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.release.Stage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Finds releases that wait for a person. */
final class ReleaseProblems {
    private ReleaseProblems() {}

    /** A release of several teams' apps is a problem of the cluster, without what its checks say. */
    static Optional<Finding> find(Release release) {
        Stage stage = release.status().stage();
        if (stage == null
                || !release.status().isStaged()
                || (stage.phase() != Stage.Phase.HOLDING && stage.phase() != Stage.Phase.UNDECIDED)) {
            return Optional.empty();
        }
        List<PathId> apps = release.plan().apps().keySet().stream().sorted().toList();
        boolean oneTeam =
                apps.stream().map(PathId.ROOT::childTowards).distinct().count() == 1;
        String first = apps.get(0).toString();
        boolean held = stage.phase() == Stage.Phase.HOLDING;
        String cause = "release " + release.id()
                + (held ? " waits to be promoted or aborted" : " lacks data for a check") + ", with " + stage.weight()
                + " % of the requests" + (held || !oneTeam ? "" : ": " + stage.note());
        Problem problem = Problem.warning(
                        "release-waiting",
                        first,
                        cause,
                        "slipway release " + (held ? "promote " : "show ") + release.id())
                .withPart(release.id())
                .withPath(oneTeam ? first : "")
                .withSince(stage.since());
        return Optional.of(new Finding(problem, AppProblems.SOURCE, held ? Duration.ZERO : Duration.ofSeconds(30)));
    }
}
