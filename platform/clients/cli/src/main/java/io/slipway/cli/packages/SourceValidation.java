package io.slipway.cli.packages;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import io.slipway.packages.source.ComposeCheck;
import io.slipway.packages.source.Finding;
import io.slipway.packages.source.SourceCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What is wrong with package sources.
 *
 * <p>Most commands run without the libraries for package sources, and picocli loads the types in the signatures of all
 * methods of a command. So the commands leave everything with findings to this class.
 */
final class SourceValidation {
    private final List<Finding> findings;
    private final int packages;

    private SourceValidation(List<Finding> findings, int packages) {
        this.packages = packages;
        this.findings = findings;
    }

    /**
     * Checks the sources.
     *
     * @param options for rendering the templates
     * @param assets whether to download and check the files of packages without errors
     */
    static SourceValidation of(List<Path> releases, Json options, boolean assets, Context context) {
        List<Finding> findings = new ArrayList<>();
        for (Path release : releases) {
            List<Finding> found = SourceCheck.run(release, OptionTrees.of(options));
            findings.addAll(found);
            if (assets && found.stream().noneMatch(SourceValidation::isError)) {
                findings.addAll(new AssetCheck(context, OptionTrees.of(options)).run(release));
            }
        }
        return new SourceValidation(findings, releases.size());
    }

    /** Checks the Compose templates in a folder, and its package sources. */
    static SourceValidation of(Path folder, Json options, boolean assets, Context context) {
        ComposeCheck compose;
        try {
            compose = Files.isDirectory(folder) ? ComposeCheck.run(folder) : new ComposeCheck(0, List.of());
        } catch (IOException e) {
            throw new CommandException("cannot read the folder '" + folder + "': " + e + ".");
        }
        SourceValidation sources =
                of(SourceFolders.releases(folder, compose.templates() > 0), options, assets, context);
        return new SourceValidation(
                Stream.concat(compose.findings().stream(), sources.findings.stream())
                        .toList(),
                compose.templates() + sources.packages);
    }

    int packages() {
        return packages;
    }

    long errors() {
        return findings.stream().filter(SourceValidation::isError).count();
    }

    long warnings() {
        return findings.size() - errors();
    }

    /** The first error, with its place; empty if there is none. */
    String firstError() {
        return findings.stream()
                .filter(SourceValidation::isError)
                .findFirst()
                .map(error -> error.place() + ": " + error.message())
                .orElse("");
    }

    /** All findings for people. */
    List<String> lines() {
        return findings.stream()
                .flatMap(finding -> List.of(
                        finding.place() + ": " + severity(finding) + ": " + finding.message() + ".",
                        "    To fix it: " + finding.fix() + ".")
                        .stream())
                .toList();
    }

    Json json() {
        return Json.array(findings.stream()
                .map(finding -> Json.object()
                        .with("severity", severity(finding))
                        .with("file", finding.file().toString())
                        .with("line", finding.line())
                        .with("message", finding.message())
                        .with("fix", finding.fix()))
                .toList());
    }

    private static String severity(Finding finding) {
        return isError(finding) ? "error" : "warning";
    }

    private static boolean isError(Finding finding) {
        return finding.severity() == Finding.Severity.ERROR;
    }
}
