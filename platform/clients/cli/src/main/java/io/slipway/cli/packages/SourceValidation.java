package io.slipway.cli.packages;

import io.slipway.cli.connection.Context;
import io.slipway.client.json.Json;
import io.slipway.packages.source.Finding;
import io.slipway.packages.source.SourceCheck;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * What is wrong with package sources.
 *
 * <p>Most commands run without the libraries for package sources, and picocli loads the types in the signatures of all
 * methods of a command. So the commands leave everything with findings to this class.
 */
final class SourceValidation {
    private final List<Finding> findings;

    private SourceValidation(List<Finding> findings) {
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
        return new SourceValidation(findings);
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
