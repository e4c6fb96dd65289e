package io.slipway.agent.fetch;

import io.slipway.agent.jdk.Jdk;
import io.slipway.agent.jdk.JdkSearch;
import io.slipway.agent.jdk.Jdks;
import io.slipway.artifacts.FetchListener;
import io.slipway.artifacts.FetchRequest;
import io.slipway.artifacts.Fetcher;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import io.slipway.runtime.jdk.JavaBuild;
import io.slipway.runtime.jdk.JavaSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Fetches Java through the machine's artefact cache.
 *
 * @param queue runs the fetches, among those of other files
 */
record SourceJavaFetcher(Fetcher fetcher, JavaSource source, ArtifactsTaskFetcher queue) implements JavaFetcher {
    @Override
    public TaskFetcher.Fetching start(
            List<Integer> majors, TaskFetcher.Order order, Consumer<String> progress, Consumer<Jdk> result) {
        FetchRequest cluster = new FetchRequest(List.of(), order.sandbox(), order.locks(), order.token());
        FetchListener listener = step -> progress.accept(ArtifactsTaskFetcher.words(step));
        return queue.submit(cancellation -> {
            try {
                result.accept(
                        checked(fetcher.fetchJava(builds(majors), source, cluster, listener, cancellation), majors));
            } catch (ArtifactException e) {
                cancellation.check();
                throw new ArtifactException(e.code(), explain(majors, e), e);
            }
        });
    }

    private static Jdk checked(Path home, List<Integer> majors) {
        return JdkSearch.at(home)
                .filter(jdk -> majors.contains(jdk.major()))
                .orElseThrow(() -> new ArtifactException(
                        Code.BAD_ARCHIVE,
                        "the runtime in " + home + " has another version than its archive's name says; delete it"));
    }

    @Override
    public Optional<String> problem(List<Integer> majors, List<String> bundled) {
        List<JavaBuild> builds = builds(majors);
        boolean inBundle = builds.stream().anyMatch(build -> bundled.stream().anyMatch(build::isIn));
        try {
            if (!inBundle && fetcher.cachedJava(builds).isEmpty()) {
                fetcher.findJava(builds, source);
            }
            return Optional.empty();
        } catch (ArtifactException e) {
            return Optional.of(explain(majors, e));
        }
    }

    private static List<JavaBuild> builds(List<Integer> majors) {
        return majors.stream().map(JavaBuild::forThisMachine).toList();
    }

    private static String explain(List<Integer> majors, ArtifactException failure) {
        return "cannot get Java " + majors.stream().map(String::valueOf).collect(Collectors.joining(" or ")) + ": "
                + failure.getMessage() + ". " + Jdks.remedy(majors) + "; or import a bundle that has this Java";
    }
}
