package io.slipway.cli.deploy;

import io.slipway.cli.app.Definition;
import io.slipway.cli.app.SubmissionCheck;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.compose.ComposeDeployment;
import io.slipway.cli.compose.ComposeOptions;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.cli.definition.Fault;
import io.slipway.cli.definition.Kind;
import io.slipway.cli.definition.StrayFields;
import io.slipway.cli.definition.TranslatedDefinition;
import io.slipway.client.App;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.text.SourceText;
import io.slipway.runtime.text.TextException;
import io.slipway.yaml.Yaml;
import io.slipway.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Releases an app or a group of apps. */
@Command(
        name = "deploy",
        description = {
            "Deploys an app, a pod or a group from a file, and waits until all instances are running and" + " healthy.",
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
            "  slipway deploy -f app.json --var version=1.4.2 --artifact target/cart.jar --auto-rollback",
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
            description = "Complete definition as JSON or YAML, as for 'app add'. Use - for standard input. Without"
                    + " 'instances', the number of instances does not change. Apps of a group that are not in"
                    + " the file are named, and kept. Or a Compose file, or its folder; repeat it for"
                    + " files that override the first.")
    private List<String> files = List.of();

    @Mixin
    private VariableOptions variables = new VariableOptions();

    @Option(
            names = "--auto-rollback",
            description = "Roll back to the previous version if the new one fails or is not live in time.")
    private boolean rollBack;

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

    private List<String> unknownFields = List.of();

    /** Made by the command tree. */
    DeployCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        BuildInfo buildInfo = buildInfo();
        List<SourceText> texts = ComposeOptions.texts(context(), files);
        options.strict(compose.isStrict());
        Releaser releaser = new Releaser(
                context(),
                client(),
                options,
                new Releaser.Terms(url(), isClusterConfigured(), buildInfo, rollBack, json()));
        if (ComposeOptions.isCompose(texts.get(0))) {
            releaser.release(
                    new ComposeDeployment.Request(
                            texts,
                            variables.values(context(), buildInfo),
                            compose,
                            Optional.ofNullable(registry),
                            removeOrphans,
                            options.dryRun()),
                    job);
        } else if (texts.size() > 1 || compose.isUsed() || registry != null) {
            throw CommandException.usage("several files and the options for Compose need a Compose file, but "
                    + texts.get(0).name() + " has no 'services'.");
        } else {
            Definition file = definition(texts.get(0), buildInfo);
            TranslatedDefinition translated = options.outageRetry(context(), isClusterConfigured())
                    .retry(() -> new SubmissionCheck(context(), client(), compose.isStrict()).releasing(file));
            unknownFields = translated.faults().stream()
                    .filter(Fault::isUnknown)
                    .map(fault -> fault.path().name())
                    .toList();
            try {
                options.fallBackOn(ReleaseField.of(translated.release()));
            } catch (CommandException e) {
                String text = file.places().apply("/release") + ": /release: " + e.getMessage();
                if (compose.isStrict() || StrayFields.of(translated, false).isEmpty()) {
                    throw CommandException.usage(text);
                }
                terminal().note("slipway: warning: " + text + " The field is ignored.");
            }
            Orphans orphans = new Orphans(context(), client());
            List<App> absent = translated.kind() == Kind.GROUP
                    ? releaser.patiently(() -> orphans.of(Specification.of(translated.json()), removeOrphans))
                    : List.of();
            options.absent(absent, removeOrphans);
            releaser.release(file.as(translated), job);
            orphans.handle(absent, removeOrphans, options.dryRun());
        }
    }

    /** The cluster names the unknown fields again, without their lines. */
    @Override
    protected boolean isRelevant(String warning) {
        return unknownFields.stream().noneMatch(name -> warning.contains("/" + name + " is ignored"));
    }

    private BuildInfo buildInfo() {
        if (artifact != null && artifactSha256 != null) {
            throw CommandException.usage("give either --artifact or --artifact-sha256.");
        }
        if (artifactSha256 != null && !artifactSha256.matches("[0-9a-fA-F]{64}")) {
            throw CommandException.usage(
                    "--artifact-sha256 '" + artifactSha256 + "' is not a SHA-256; expected 64 hexadecimal digits.");
        }
        return variables.buildInfo(
                context(),
                artifact == null
                        ? Optional.ofNullable(artifactSha256).map(String::toLowerCase)
                        : Optional.of(sha256(artifact)));
    }

    private Definition definition(SourceText text, BuildInfo buildInfo) {
        String file = files.get(0);
        String name = file.equals("-") ? "standard input" : "'" + file + "'";
        Map<String, String> given = variables.given(context());
        Map<String, String> values = variables.values(context(), buildInfo);
        given.keySet().stream()
                .filter(one -> !text.text().contains("${" + one + "}"))
                .forEach(one -> terminal()
                        .note("--var " + one + " has no effect: " + name + " does not contain ${" + one + "}"));
        try {
            if (Definition.isYaml(text)) {
                Set<String> missing = new TreeSet<>();
                Yaml filled = Template.fill(YamlReader.read(text), values, missing);
                requireValues(name, missing, values.keySet());
                return Definition.ofYaml(filled).withFilesBeside(file);
            }
            Template.Filled filled = Template.fill(text.text(), values);
            requireValues(name, filled.missing(), values.keySet());
            return Definition.of(context(), new SourceText(text.name(), filled.text()))
                    .withFilesBeside(file);
        } catch (TextException e) {
            throw CommandException.usage(e.getMessage() + ".");
        }
    }

    private static void requireValues(String name, Collection<String> missing, Set<String> set) {
        if (!missing.isEmpty()) {
            throw CommandException.usage(name + " has variables without a value: " + String.join(", ", missing)
                    + ".\nSet them with --var NAME=VALUE or --var-file"
                    + (set.isEmpty() ? "" : " (set are " + String.join(", ", set) + ")")
                    + "; $${NAME} is left for the shell of the task.");
        }
    }

    private static String sha256(Path file) {
        try {
            return Sha256.of(file);
        } catch (IOException e) {
            throw CommandException.usage("cannot read the artifact " + file + ": " + e.getMessage() + ".");
        }
    }
}
