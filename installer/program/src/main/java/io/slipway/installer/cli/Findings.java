package io.slipway.installer.cli;

import io.slipway.cli.terminal.State;
import io.slipway.cli.terminal.Table;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.json.Json;
import io.slipway.installer.preflight.Finding;
import io.slipway.installer.preflight.Severity;
import io.slipway.runtime.text.Format;
import java.util.List;
import java.util.Locale;

/** Prints findings as a table or as JSON. */
final class Findings {
    private Findings() {}

    /** Prints a table of the warnings and errors, and a summary line. */
    static void print(Terminal terminal, List<Finding> findings, int hosts) {
        Table table = new Table("SEVERITY", "HOST", "CHECK", "FOUND", "EXPECTED", "REMEDY");
        findings.stream()
                .filter(one -> one.severity() != Severity.OK)
                .forEach(one -> table.row(
                        severity(one.severity()),
                        one.host(),
                        one.check(),
                        String.join("; ", one.found().lines().map(String::strip).toList()),
                        one.expected(),
                        one.remedy()));
        if (table.lines().size() > 1) {
            table.print(terminal);
        }
        terminal.line(
                Format.count(hosts, "host") + ": " + Format.count(count(findings, Severity.OK), "check") + " passed, "
                        + Format.count(count(findings, Severity.WARNING), "warning") + ", "
                        + Format.count(count(findings, Severity.ERROR), "error") + ".");
    }

    private static State severity(Severity severity) {
        return new State(
                severity.text().toUpperCase(Locale.ROOT),
                severity == Severity.ERROR ? State.Level.BAD : State.Level.PENDING);
    }

    /** The number of findings with this severity. */
    static long count(List<Finding> findings, Severity severity) {
        return findings.stream().filter(one -> one.severity() == severity).count();
    }

    static Json json(List<Finding> findings) {
        return Json.object()
                .with("passed", count(findings, Severity.ERROR) == 0)
                .with(
                        "findings",
                        Json.array(findings.stream().map(Findings::json).toList()));
    }

    private static Json json(Finding finding) {
        return Json.object()
                .with("host", finding.host())
                .with("check", finding.check())
                .with("severity", finding.severity().text())
                .with("found", finding.found())
                .with("expected", finding.expected())
                .with("remedy", finding.remedy());
    }
}
