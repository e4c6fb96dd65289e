package io.slipway.cli.compose;

import io.slipway.deploy.DeployOptions;
import io.slipway.deploy.compose.ComposeFiles;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say how Compose files are read and translated. */
public final class ComposeOptions {
    @Option(
            names = "--group",
            paramLabel = "PATH",
            description =
                    "Compose: the group. Default: the project's name, below your path if you are a developer of one.")
    private @Nullable String group;

    @Option(names = "--env-file", paramLabel = "FILE", description = "Compose: read this instead of .env. Repeatable.")
    private List<Path> envFiles = List.of();

    @Option(names = "--profile", paramLabel = "NAME", description = "Compose: also run this profile. Repeatable.")
    private List<String> profiles = List.of();

    @Option(
            names = "--host",
            paramLabel = "NAME",
            description = "Compose: host name at edge for the published port 80, or the only one for HTTP. Repeatable.")
    private List<String> hosts = List.of();

    @Option(names = "--strict", description = "Count warnings as errors, and change nothing if there is one.")
    private boolean strict;

    ComposeFiles files() {
        return new ComposeFiles(group, envFiles, profiles, hosts, strict);
    }

    /** Sets them. */
    public void addTo(DeployOptions options) {
        options.group(group).envFiles(envFiles).profiles(profiles).hosts(hosts).strict(strict);
    }
}
