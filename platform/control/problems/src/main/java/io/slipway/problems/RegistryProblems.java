package io.slipway.problems;

import io.slipway.runtime.codes.FixedWording;
import io.slipway.runtime.health.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the registries that keep apps from starting. A missing image or a wrong login is only its app's problem. */
final class RegistryProblems {
    static final String FAILING = "registry-failing";

    private static final Duration DELAY = Duration.ofSeconds(20);

    /** The words in which container engines blame the registry or the way to it. */
    private static final Pattern FAILURE =
            Pattern.compile("dial tcp[^;\"]*|TLS handshake timeout|Client.Timeout exceeded|x509: [^;\"]*"
                    + "|context deadline exceeded|toomanyrequests|429 Too Many Requests"
                    + "|500 Internal Server Error|502 Bad Gateway|503 Service Unavailable|504 Gateway Time-?out");

    private RegistryProblems() {}

    private record Pull(Problem app, String image, String failure) {
        static Optional<Pull> of(Problem problem) {
            return FixedWording.failedPull(problem.cause())
                    .flatMap(pull -> FAILURE.matcher(pull.cause())
                            .results()
                            .map(MatchResult::group)
                            .findFirst()
                            .or(pull::stall)
                            .map(failure -> new Pull(problem, pull.image(), failure)));
        }

        String registry() {
            return image.matches("([^/]*[.:][^/]*|localhost)/.*")
                    ? image.substring(0, image.indexOf('/'))
                    : "docker.io";
        }

        String team() {
            return app.path().split("/", -1)[1];
        }
    }

    /** The registry that the problem of an app or a job blames. */
    static Optional<String> blamedBy(Problem problem) {
        return Pull.of(problem).map(Pull::registry);
    }

    /** @param ofApps the findings of failing apps */
    static Stream<Finding> find(List<Finding> ofApps) {
        return ofApps.stream()
                .flatMap(found -> Pull.of(found.problem()).stream())
                .collect(Collectors.groupingBy(Pull::registry))
                .values()
                .stream()
                .map(RegistryProblems::finding);
    }

    /** While it fails for one team only, it is that team's problem: its address may be mistyped, or be private. */
    private static Finding finding(List<Pull> pulls) {
        Pull first = pulls.get(0);
        boolean oneTeam = pulls.stream().allMatch(one -> one.team().equals(first.team()));
        Problem problem = Problem.warning(
                        FAILING,
                        first.registry(),
                        "agents cannot get images from it: " + first.failure,
                        "slipway image check " + (oneTeam ? first.image : first.registry() + "/IMAGE"))
                .criticalIf(pulls.stream().anyMatch(one -> one.app.isCritical()))
                .withPath(oneTeam ? first.app.path() : "");
        return new Finding(problem, AppProblems.SOURCE, DELAY);
    }
}
