package io.slipway.cli.validate;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.ApiCommand;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import io.slipway.definitions.Finding;
import io.slipway.definitions.file.ClusterCheck;
import io.slipway.definitions.file.Definition;
import io.slipway.definitions.file.Variables;
import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.Format;
import java.io.File;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks files. */
@Command(
        name = "validate",
        description = {
            "Checks apps, pods, groups, jobs, Compose files and cluster.yaml, without a cluster.",
            "It shows the errors of all files, each with its line."
        },
        footer = {
            "%nExit codes: 0 valid; 2 a file has errors.",
            "%nExamples:",
            "  slipway validate app.json",
            "  slipway validate services/ cluster.yaml --strict",
            "  slipway validate app.json --var version=1.4.2 --online"
        })
public final class ValidateCommand extends ApiCommand {
    private static final int DEPTH_MAX = 20;

    @Parameters(
            paramLabel = "PATH",
            arity = "1..*",
            description = "File, or folder with .yaml, .yml and .json files at any depth. Use - for standard input.")
    private List<String> paths = List.of();

    @Option(names = "--strict", description = "Count warnings as errors.")
    private boolean strict;

    @Option(
            names = "--online",
            description = "Also ask the cluster for the secrets and load balancers that definitions name.")
    private boolean online;

    @Option(names = "--var", paramLabel = "NAME=VALUE", description = "Variable, as for 'deploy'. Repeatable.")
    private List<String> variables = List.of();

    @Option(names = "--var-file", paramLabel = "FILE", description = "File with variables, as for 'deploy'.")
    private List<String> variableFiles = List.of();

    private boolean valid;

    /** Made by the command tree. */
    ValidateCommand(Context context) {
        super(context);
    }

    @Override
    protected void run() {
        FileCheck check =
                new FileCheck(context(), values(), online ? Optional.of(new ClusterCheck(client())) : Optional.empty());
        List<FileCheck.Result> results = new ArrayList<>();
        for (String path : paths) {
            if (new File(path).isDirectory()) {
                filesIn(new File(path), DEPTH_MAX)
                        .forEach(file -> results.add(
                                check.check(file.toPath().normalize().toString(), false)));
            } else {
                results.add(check.check(path, true));
            }
        }
        long checked = results.stream()
                .filter(result -> !result.kind().equals(FileCheck.OTHER))
                .count();
        if (checked == 0) {
            throw CommandException.usage(
                    "there is no definition in " + String.join(", ", paths) + "; name a file to see why it is none.");
        }
        List<Finding> findings = results.stream()
                .flatMap(result -> result.findings().stream())
                .distinct()
                .toList();
        long errors = findings.stream().filter(Finding::error).count();
        valid = strict ? findings.isEmpty() : errors == 0;
        if (json()) {
            terminal().json(report(results, findings));
            return;
        }
        results.stream()
                .filter(result -> result.kind().equals(FileCheck.OTHER))
                .forEach(result -> terminal().note(EscapedText.line(result.file()) + " is skipped: it has no id."));
        findings.forEach(finding -> terminal().line(EscapedText.line(finding.inWords())));
        terminal()
                .line("Checked " + Format.count(checked, "file") + ": " + Format.count(errors, "error") + ", "
                        + Format.count(findings.size() - errors, "warning") + ".");
    }

    @Override
    protected int exitCode() {
        return valid ? 0 : 2;
    }

    private Map<String, String> values() {
        Map<String, String> values = new HashMap<>();
        variableFiles.forEach(file -> values.putAll(Variables.ofFile(
                Definition.text(context(), file), warning -> terminal().note("slipway: warning: " + warning + "."))));
        values.putAll(Variables.ofOptions(variables, context().environment()));
        return values;
    }

    /** Without hidden files, and the folders of builds. */
    private static Stream<File> filesIn(File folder, int depth) {
        File[] children = folder.listFiles(child -> !child.getName().matches("\\..*|node_modules|target"));
        if (children == null || depth == 0) {
            throw CommandException.usage(
                    "the folder " + folder + " cannot be read, or is more than " + DEPTH_MAX + " levels deep.");
        }
        return Stream.of(children)
                .sorted()
                .flatMap(child -> child.isDirectory()
                        ? filesIn(child, depth - 1)
                        : Stream.of(child).filter(file -> file.getName().matches("(?i).*\\.(json|ya?ml)")));
    }

    private Json report(List<FileCheck.Result> results, List<Finding> findings) {
        List<Json> files = results.stream()
                .map(one -> Json.object().with("file", one.file()).with("kind", one.kind()))
                .toList();
        List<Json> found = findings.stream()
                .map(one -> Json.object()
                        .with("file", one.file())
                        .with("line", one.line())
                        .with("severity", one.error() ? "error" : "warning")
                        .with("message", one.message())
                        .with("code", one.code().text()))
                .toList();
        return Json.object()
                .with("valid", valid)
                .with("files", Json.array(files))
                .with("findings", Json.array(found));
    }
}
