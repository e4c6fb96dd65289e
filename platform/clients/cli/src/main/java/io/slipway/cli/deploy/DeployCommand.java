package io.slipway.cli.deploy;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.compose.ComposeOptions;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.deploy.DeployOptions;
import io.slipway.runtime.files.Sha256;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Releases an app or a group of apps. */
@Command(
        name = "deploy",
        description = {
            "Deploys an app, a pod, a group or a job from a file, and waits until it is live.",
            "A file with a schedule is a job.",
            "Made for build pipelines: it prints a line for each event and has specific exit codes."
        },
        footer = {
            "%nExit codes: 0 live; 1 failed; 2 usage error or invalid definition; 3 not live in time; 4 failed and"
                    + " rolled back; 5 waits for a person (--until-hold).",
            "%nThe file can contain variables, written as $${name}. GIT_COMMIT, BUILD_URL and ARTIFACT_SHA256 are set"
                    + " if the options or the environment provide them. Variables in the environment of tasks, such as"
                    + " $${PORT0}, are not replaced. Write $$$${name} for a literal $${name}.",
            "%nExamples:",
            "  slipway deploy -f app.json",
            "  slipway deploy -f app.json --var version=1.4.2 --artifact target/cart.jar",
            "  slipway deploy -f app.json --strategy canary --steps 5:2m,50:manual --check error-rate --check latency",
            "  slipway deploy -f app.json --strategy blue-green --check 'command: ./smoke-test.sh'",
            "  slipway deploy -f app.json --job './migrate.sh' --strategy canary",
            "  slipway deploy -f compose.yaml --group /shop/store",
            "  slipway deploy -f shop.json --var-file staging.properties --dry-run"
        })
public final class DeployCommand extends ApiCommand {
    @Option(
            names = {"-f", "--file"},
            required = true,
            paramLabel = "FILE",
            description = "Complete definition as JSON or YAML. Use - for standard input. Without"
                    + " 'instances', the number of instances does not change. Apps of a group that are not in"
                    + " the file are named, and kept. Or a Compose file, or its folder; repeat it for"
                    + " files that override the first.")
    private List<String> files = List.of();

    @Mixin
    private VariableOptions variables = new VariableOptions();

    @Option(
            names = "--artifact",
            paramLabel = "FILE",
            description = "Build artifact. Its SHA-256 is recorded with the version.")
    private @Nullable Path artifact;

    @Option(
            names = "--artifact-sha256",
            paramLabel = "HEX",
            description = "SHA-256 of the artifact, if the file is not available.")
    private @Nullable String artifactSha256;

    @Option(
            names = "--job",
            paramLabel = "COMMAND",
            description = "Shell command that runs once before the new version starts, with its image, files and"
                    + " environment. If it fails, the release is rolled back.")
    private @Nullable String job;

    @Mixin
    private ReleaseOptions options = new ReleaseOptions();

    @Mixin
    private ComposeOptions compose = new ComposeOptions();

    @Option(
            names = "--registry",
            paramLabel = "PREFIX",
            description = "Compose: where built images are pushed, such as ghcr.io/me. Default: the package registry.")
    private @Nullable String registry;

    @Option(
            names = "--remove-orphans",
            description = "Remove the apps and pods that have left the group of the file. Their data stays.")
    private boolean removeOrphans;

    @Option(
            names = "--move-hosts",
            description = "Take its hosts from the apps that have them, as soon as it is live. These apps restart.")
    private boolean moveHosts;

    /** Made by the command tree. */
    DeployCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        DeployOptions chosen = options.chosen()
                .job(job)
                .registry(registry)
                .prune(removeOrphans)
                .moveHosts(moveHosts);
        variables.addTo(chosen, context(), artifactSha256());
        compose.addTo(chosen);
        options.run(deployer().files(files, chosen));
    }

    private Optional<String> artifactSha256() {
        if (artifact != null && artifactSha256 != null) {
            throw CommandException.usage("give either --artifact or --artifact-sha256.");
        }
        if (artifactSha256 != null && !artifactSha256.matches("[0-9a-fA-F]{64}")) {
            throw CommandException.usage(
                    "--artifact-sha256 '" + artifactSha256 + "' is not a SHA-256; expected 64 hexadecimal digits.");
        }
        return artifact == null
                ? Optional.ofNullable(artifactSha256).map(String::toLowerCase)
                : Optional.of(sha256(artifact));
    }

    private static String sha256(Path file) {
        try {
            return Sha256.of(file);
        } catch (IOException e) {
            throw CommandException.usage("cannot read the artifact " + file + ": " + e.getMessage() + ".");
        }
    }
}
