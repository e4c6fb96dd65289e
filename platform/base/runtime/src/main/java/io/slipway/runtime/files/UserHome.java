package io.slipway.runtime.files;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * What {@code ~} means to a command. Java's {@code user.home} ignores {@code HOME}.
 *
 * @param folder as in the shell
 * @param ofAccount from the system's list of users
 */
public record UserHome(Path folder, Path ofAccount) {
    private static final String CLUSTER = ".slipway";

    /** That of a process with these variables. */
    public static UserHome of(Map<String, String> environment) {
        Path account = Path.of(System.getProperty("user.home"));
        String set = environment.getOrDefault("HOME", "");
        return new UserHome(set.isEmpty() ? account : Path.of(set).toAbsolutePath(), account);
    }

    /** The default home of {@code slipway up}. */
    public Path cluster() {
        return folder.resolve(CLUSTER);
    }

    /** A note if a new cluster would start in {@link #cluster} although the account has one. */
    public Optional<String> otherCluster() {
        Path other = ofAccount.resolve(CLUSTER);
        return !Files.isDirectory(cluster().resolve("logs")) && Files.isDirectory(other.resolve("logs"))
                ? Optional.of("HOME is " + folder + ", so the home of the cluster is " + cluster()
                        + ", which is new. This account has a cluster in " + other + "; to use that, add --home "
                        + other)
                : Optional.empty();
    }
}
