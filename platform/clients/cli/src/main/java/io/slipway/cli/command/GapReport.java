package io.slipway.cli.command;

import io.slipway.cli.terminal.Terminal;
import io.slipway.client.Production;
import io.slipway.client.json.Json;
import io.slipway.runtime.text.Format;
import java.util.List;

/** Shows what a cluster lacks for production, for the command line and the installer. */
public record GapReport(List<Production.Gap> gaps) {
    private static final String INDENT = " ".repeat(13);

    /** How many nobody has accepted. */
    public long open() {
        return gaps.stream().filter(gap -> gap.reason().isEmpty()).count();
    }

    /** As the API has them. */
    public Json json() {
        return Json.object()
                .with("gaps", Json.array(gaps.stream().map(Production.Gap::json).toList()));
    }

    /** Causes and commands get lines of their own, so that no terminal cuts them off. */
    public void print(Terminal terminal) {
        long accepted = gaps.size() - open();
        terminal.line("Production   " + (open() == 0 ? "ready" : Format.count(open(), "open gap"))
                + (accepted == 0 ? "" : ", " + accepted + " accepted"));
        gaps.stream().filter(gap -> gap.reason().isEmpty()).forEach(gap -> {
            terminal.line("  open       " + gap.id());
            terminal.line(INDENT + gap.cause());
            terminal.line(INDENT + "next: " + gap.next());
        });
        gaps.forEach(gap -> gap.reason()
                .ifPresent(reason -> terminal.line("  accepted   " + gap.id() + ": " + reason
                        + (gap.acceptedBy().isEmpty() ? "" : " (" + gap.acceptedBy() + ")"))));
        if (open() > 0) {
            terminal.line("To live with one: slipway health --production --accept GAP --reason TEXT");
        }
    }
}
