package io.slipway.cli.deploy;

import io.slipway.cli.connection.Context;
import io.slipway.definitions.comparison.BuildInfo;
import io.slipway.definitions.file.Definition;
import io.slipway.definitions.file.Variables;
import io.slipway.deploy.DeployOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that give variables their values, and say which build a version comes from. */
public final class VariableOptions {
    @Option(
            names = "--var",
            paramLabel = "NAME=VALUE",
            description = "Variable. NAME alone takes the value from the environment. Repeatable.")
    private List<String> variables = List.of();

    @Option(
            names = "--var-file",
            paramLabel = "FILE",
            description = "File with variables: one NAME=VALUE per line, or a JSON object. --var takes precedence.")
    private List<Path> variableFiles = List.of();

    @Option(
            names = "--commit",
            paramLabel = "SHA",
            description = "Git commit to record with the version. Default: $$GIT_COMMIT, as Jenkins sets it.")
    private @Nullable String commit;

    @Option(
            names = "--build-url",
            paramLabel = "URL",
            description = "URL of the build to record with the version. Default: $$BUILD_URL, as Jenkins sets it.")
    private @Nullable String buildUrl;

    /** Sets them. Commit and address come from the environment unless an option has them. */
    public void addTo(DeployOptions options, Context context, Optional<String> artifactSha256) {
        options.build(new BuildInfo(
                        option(context, commit, "GIT_COMMIT"), option(context, buildUrl, "BUILD_URL"), artifactSha256))
                .variables(Variables.ofOptions(variables, context.environment()))
                .variableFiles(variableFiles);
    }

    private static Optional<String> option(Context context, @Nullable String option, String variable) {
        return Optional.ofNullable(option == null ? context.environment().get(variable) : option)
                .filter(value -> !value.isBlank())
                .map(Definition::intact);
    }
}
