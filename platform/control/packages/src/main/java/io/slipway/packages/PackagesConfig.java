package io.slipway.packages;

import java.nio.file.Path;
import java.time.Duration;

/**
 * The settings of the package manager.
 *
 * @param universe the folder of package sources that comes with the distribution, as repository {@code Slipway}
 * @param bundles the folder for the files of imported bundles
 * @param self the id of this master
 * @param remoteTimeout the time limit for a response of a remote repository or resource
 * @param remoteKeep how long such a response is cached
 * @param version the version of Slipway, sent to remote repositories
 * @param corePlugin the download URL of the dcos CLI's own commands, with {@code %s} for the operating system
 * @param scheduler the name of the framework that runs the apps, which is never removed with a package
 */
public record PackagesConfig(
        Path universe,
        Path bundles,
        String self,
        Duration remoteTimeout,
        Duration remoteKeep,
        String version,
        String corePlugin,
        String scheduler) {
    private static final String CORE_PLUGIN =
            "https://downloads.dcos.io/cli/releases/plugins/dcos-core-cli/%s/x86-64/dcos-core-cli-2.1-patch.latest.zip";

    /** The settings of a node. Like Cosmos, it waits 30 s for a response and caches it for one minute. */
    public static PackagesConfig of(Path universe, Path bundles, String self, String version, String scheduler) {
        return new PackagesConfig(
                universe,
                bundles,
                self,
                Duration.ofSeconds(30),
                Duration.ofMinutes(1),
                version,
                CORE_PLUGIN,
                scheduler);
    }
}
