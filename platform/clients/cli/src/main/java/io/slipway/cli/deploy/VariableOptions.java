package io.slipway.cli.deploy;

import io.slipway.cli.app.Definition;
import io.slipway.cli.connection.Context;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

    /** Commit and address from the options, or else from the environment. */
    public BuildInfo buildInfo(Context context, Optional<String> artifactSha256) {
        return new BuildInfo(
                option(context, commit, "GIT_COMMIT"), option(context, buildUrl, "BUILD_URL"), artifactSha256);
    }

    private static Optional<String> option(Context context, @Nullable String option, String variable) {
        return Optional.ofNullable(option == null ? context.environment().get(variable) : option)
                .filter(value -> !value.isBlank())
                .map(Definition::intact);
    }

    /** Those of {@code --var}. */
    public Map<String, String> given(Context context) {
        return Variables.ofOptions(variables, context.environment());
    }

    /** All variables. It reads their files, and warns of probable mistakes there. */
    public Map<String, String> values(Context context, BuildInfo buildInfo) {
        Map<String, String> given = given(context);
        Map<String, String> values = new LinkedHashMap<>(buildInfo.variables());
        for (Path one : variableFiles) {
            values.putAll(Variables.ofFile(
                    Definition.text(context, one.toString()),
                    warnings -> context.terminal().note("slipway: warning: " + warnings + ".")));
        }
        values.putAll(given);
        return values;
    }

    /** Those of {@code --var-file}. */
    public List<Path> files() {
        return variableFiles;
    }
}
