package io.slipway.cli.bundle;

import io.slipway.artifacts.Fetcher;
import io.slipway.artifacts.JavaArchive;
import io.slipway.cli.command.CommandException;
import io.slipway.marathonapi.JdkRange;
import io.slipway.runtime.jdk.JavaBuild;
import io.slipway.runtime.jdk.JavaSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Which Java runtimes a bundle gets.
 *
 * @param platform such as {@code linux/amd64}
 * @param source empty for a bundle without runtimes
 * @param required whether the user has named the source; otherwise a failure there only causes a warning
 */
record BundleRuntimes(String platform, Optional<JavaSource> source, boolean required) {
    /** Every agent has this version or a newer one. */
    private static final int OLDEST_OF_AGENTS = 17;

    /** @param source null for the default */
    static BundleRuntimes of(String platform, @Nullable String source) {
        try {
            return new BundleRuntimes(
                    platform, JavaSource.parse(source == null ? JavaSource.DEFAULT : source), source != null);
        } catch (IllegalArgumentException e) {
            throw CommandException.usage("--java-source '" + source + "': expected " + JavaSource.EXPECTED + ".");
        }
    }

    /** The archive for an app that runs on these versions; empty if it needs none, or agents fetch none of them. */
    Optional<JavaArchive> find(Fetcher fetcher, String versions) {
        JdkRange range = JdkRange.parse(versions);
        String[] machine = platform.split("/");
        List<JavaBuild> builds = JavaBuild.MAJORS.stream()
                .filter(range::contains)
                .map(major -> new JavaBuild(major, machine[0], machine[1]))
                .toList();
        boolean runsEverywhere = range.contains(OLDEST_OF_AGENTS) && range.contains(Integer.MAX_VALUE);
        return runsEverywhere || builds.isEmpty()
                ? Optional.empty()
                : source.map(from -> fetcher.findJava(builds, from));
    }
}
